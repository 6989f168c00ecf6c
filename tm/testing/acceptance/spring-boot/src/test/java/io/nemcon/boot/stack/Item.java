package io.nemcon.boot.stack;

import com.baomidou.mybatisplus.annotation.IdType;
import com.baomidou.mybatisplus.annotation.TableId;
import com.baomidou.mybatisplus.annotation.TableName;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
@TableName("item")
public class Item {

    @Id
    @TableId(type = IdType.INPUT)
    private Integer id;

    protected Item() {}

    Item(int id) {
        this.id = id;
    }

    public Integer getId() {
        return id;
    }
}
