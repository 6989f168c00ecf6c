package io.nemcon.programs;

import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

/** The statements for MyBatis. */
final class Mappers {

    private Mappers() {}

    interface Items {
        @Select("select stamp from item where id = #{id}")
        int read(int id);

        @Update("update item set stamp = #{stamp}, version = version + 1 where id = #{id}")
        int write(int id, int stamp);
    }

    /** Only this mapper uses its table, so its second-level cache has to agree with the database. */
    @CacheNamespace
    interface Prices {
        @Select("select stamp from price where id = #{id}")
        int read(int id);

        @Update("update price set stamp = #{stamp} where id = #{id}")
        int write(int id, int stamp);
    }
}
