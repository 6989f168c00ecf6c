package io.nemcon.xa.postgresql;

import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.inventory.Catalog;
import io.nemcon.xa.inventory.DatabaseObject;
import io.nemcon.xa.inventory.Feature;
import io.nemcon.xa.inventory.InventoryDialect;
import io.nemcon.xa.inventory.Obstacle;
import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds Nemcon's objects in all schemas of a PostgreSQL database. */
public final class PostgresInventory implements InventoryDialect {

    private static final Map<String, Feature> SCHEMAS = Map.of(
            "nemcon", Feature.UNDO_LOG,
            "nemcon_settled", Feature.UNDO_LOG,
            "nemcon_locked", Feature.UNDO_LOG,
            "nemcon_tx", Feature.DECISIONS,
            "nemcon_messages", Feature.OUTBOX,
            "nemcon_ledger", Feature.IDENTITY);

    private static final Pattern UNDO_RELATIONS = Pattern.compile(
            "branch|choice|given_up|guarded_table|image_[0-9]+|image_seq|redo|redo_lost|settled_before|undecided");

    /** Without an undo log, a schema named {@code nemcon} is somebody else's, such as that of a role of this name. */
    private static final String HAS_UNDO_LOG = "exists (select from pg_class g join pg_namespace s on s.oid ="
            + " g.relnamespace where s.nspname = 'nemcon' and g.relname = 'guarded_table')";

    private static final String OWN_SCHEMA = "(n.nspname in ('" + String.join("', '", SCHEMAS.keySet())
            + "') and (n.nspname <> 'nemcon' or " + HAS_UNDO_LOG + "))";

    /**
     * The undo log's views have a checksum as their comment. The last condition leaves out the sequences of identity
     * columns, which go with their tables.
     */
    private static final String RELATIONS = """
            select case c.relkind when 'S' then 'sequence' when 'v' then 'view' when 'm' then 'materialized view'
                else 'table' end, format('%%I.%%I', n.nspname, c.relname), %s, n.nspname, c.relname, a.names,
              obj_description(c.oid, 'pg_class') ~ '^[0-9a-f]{32}$'
            from pg_class c join pg_namespace n on n.oid = c.relnamespace,
              lateral (select coalesce(string_agg(attname, ',' order by attnum), '') from pg_attribute
                where attrelid = c.oid and attnum > 0 and not attisdropped) a (names)
            where c.relkind in ('r', 'p', 'f', 'v', 'm', 'S') and c.relpersistence <> 't'
              and (%s or c.relname like 'nemcon\\_%%' or c.relname = 'scheduled_once')
              and (%2$s or c.relname <> 'scheduled_once' or c.relkind = 'r' and a.names = 'name,last_due')
              and not exists (select from pg_depend d where d.classid = 'pg_class'::regclass and d.objid = c.oid
                and c.relkind = 'S' and d.deptype = 'i')
            order by 2""".formatted(otherOwner("c.relowner"), OWN_SCHEMA);

    /** Also finds other functions that name the undo log, because the server does not track what their bodies use. */
    private static final String FUNCTIONS = """
            select 'function', p.oid::regprocedure::text, %s, n.nspname, p.proname
            from pg_proc p join pg_namespace n on n.oid = p.pronamespace
            where %s or %s and p.prosrc ~* '\\mnemcon(_settled|_locked)"?\\.|\\mnemcon"?\\.\\w+\\s*\\('
            order by 2""".formatted(otherOwner("p.proowner"), OWN_SCHEMA, HAS_UNDO_LOG);

    private static final String TRIGGERS =
            """
            select 'trigger', format('%%I on %%s', t.tgname, t.tgrelid::regclass), %s, t.tgname like 'Z\\_nemcon%%'
            from pg_trigger t join pg_class c on c.oid = t.tgrelid join pg_proc p on p.oid = t.tgfoid
              join pg_namespace n on n.oid = p.pronamespace where n.nspname = 'nemcon' and %s
            union all
            select 'event trigger', quote_ident(e.evtname), %s, n.nspname = 'nemcon' and e.evtname like 'nemcon\\_table\\_%%'
            from pg_event_trigger e join pg_proc p on p.oid = e.evtfoid join pg_namespace n on n.oid = p.pronamespace
            where e.evtname like 'nemcon\\_table\\_%%' or n.nspname = 'nemcon' and %2$s
            order by 2""".formatted(otherOwner("c.relowner"), HAS_UNDO_LOG, otherOwner("e.evtowner"));

    private static final String OWN_SCHEMAS = "select 'schema', n.nspname, " + otherOwner("n.nspowner")
            + " from pg_namespace n where " + OWN_SCHEMA + " order by 2";

    /**
     * Finds what else a cascade would drop: objects outside of Nemcon's schemas that depend on those inside, and types
     * and the like inside.
     */
    private static final String DEPENDENTS = """
            with own as (select n.oid, n.nspname from pg_namespace n where %s),
            used as (
              select 'pg_class'::regclass as catalog, c.oid from pg_class c where c.relnamespace in (select oid from own)
              union all select 'pg_type'::regclass, t.oid from pg_type t where t.typnamespace in (select oid from own)
              union all select 'pg_proc'::regclass, p.oid from pg_proc p where p.pronamespace in (select oid from own))
            select case when r.oid is null then o.type else 'view' end, coalesce(r.ev_class::regclass::text, o.identity), ''
            from pg_depend d join used u on u.catalog = d.refclassid and u.oid = d.refobjid
              cross join pg_identify_object(d.classid, d.objid, d.objsubid) o
              left join pg_rewrite r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid
              left join pg_trigger t on d.classid = 'pg_trigger'::regclass and t.oid = d.objid
            where d.deptype = 'n' and o.type <> 'event trigger'
              and not exists (select from used f where f.catalog = 'pg_proc'::regclass and f.oid = t.tgfoid)
              and not exists (select from own
                where own.nspname = o.schema or position(' ' || own.nspname || '.' in o.identity) > 0)
            union
            select o.type, o.identity, '' from pg_depend d cross join pg_identify_object(d.classid, d.objid, d.objsubid) o
            where d.refclassid = 'pg_namespace'::regclass and d.refobjid in (select oid from own) and d.deptype = 'n'
              and d.classid not in ('pg_class'::regclass, 'pg_proc'::regclass)
            order by 2""".formatted(OWN_SCHEMA);

    /** The server's own workers have no user. {@link PostgresInspection} names the connections of agents. */
    private static final String CLIENTS = "select usename, coalesce(host(client_addr), nullif(application_name, ''),"
            + " 'an unknown address'), application_name like 'nemcon %' from pg_stat_activity where datname = current_database()"
            + " and pid <> pg_backend_pid() and usename is not null";

    private static String otherOwner(String role) {
        return "case when pg_has_role(" + role + ", 'usage') then '' else pg_get_userbyid(" + role + ")::text end";
    }

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:postgresql:");
    }

    @Override
    public String lockTimeoutSql() {
        return "set lock_timeout = '" + LOCK_TIMEOUT_SECONDS + "s'";
    }

    @Override
    public List<DatabaseObject> objects(Catalog catalog) throws SQLException {
        List<DatabaseObject> objects = new ArrayList<>();
        objects.addAll(catalog.query(RELATIONS, row -> read(row, ofRelation(row))));
        objects.addAll(catalog.query(TRIGGERS, row -> read(row, ofUndoLogIf(row.getBoolean(4)))));
        Pattern functions = PostgresUndoSchema.functionNames();
        objects.addAll(catalog.query(
                FUNCTIONS,
                row -> read(
                        row,
                        ofUndoLogIf(row.getString(4).equals("nemcon")
                                && functions.matcher(row.getString(5)).matches()))));
        objects.addAll(catalog.query(DEPENDENTS, row -> read(row, Feature.UNKNOWN)));
        objects.addAll(catalog.query(
                OWN_SCHEMAS, row -> read(row, SCHEMAS.getOrDefault(row.getString(2), Feature.UNKNOWN))));
        return objects;
    }

    private static DatabaseObject read(ResultSet row, Feature feature) throws SQLException {
        return new DatabaseObject(feature, row.getString(1), row.getString(2), row.getString(3));
    }

    private static Feature ofUndoLogIf(boolean recognized) {
        return recognized ? Feature.UNDO_LOG : Feature.UNKNOWN;
    }

    private static Feature ofRelation(ResultSet row) throws SQLException {
        String kind = row.getString(1);
        String schema = row.getString(4);
        String name = row.getString(5);
        Feature feature = kind.equals("table") ? Feature.ofTable(name, row.getString(6)) : Feature.UNKNOWN;
        if (feature == Feature.OUTBOX || feature == Feature.DECISIONS) {
            return SCHEMAS.get(schema) == feature ? feature : Feature.UNKNOWN;
        }
        if (schema.equals("nemcon") && feature == Feature.UNKNOWN) {
            return ofUndoLogIf(UNDO_RELATIONS.matcher(name).matches());
        }
        return kind.equals("view")
                ? ofUndoLogIf(SCHEMAS.get(schema) == Feature.UNDO_LOG && row.getBoolean(7))
                : feature;
    }

    /** Every role can read the catalog, the prepared transactions, and the users of other connections. */
    @Override
    public List<Obstacle> blindSpots(Catalog catalog) throws SQLException {
        return Pooler.detect(catalog.connection())
                ? List.of(new Obstacle(
                        "the URL leads to a connection pooler, which hides its idle clients",
                        "point the URL directly at the server"))
                : List.of();
    }

    @Override
    public List<Client> clients(Catalog catalog) throws SQLException {
        return catalog.query(CLIENTS, row -> new Client(row.getString(1), row.getString(2), row.getBoolean(3)));
    }

    @Override
    public List<Client> replicas(Catalog catalog) throws SQLException {
        return catalog.query(
                "select usename, coalesce(host(client_addr), application_name) from pg_stat_replication",
                row -> new Client(row.getString(1), row.getString(2)));
    }

    @Override
    public List<Listed> undecidedBranches(Catalog catalog) throws SQLException {
        return catalog.query(
                "select gtrid, bqual from nemcon.branch where state in ('V', 'U') order by tx desc",
                InventoryDialect::readBranch);
    }

    @Override
    public String rollbackSql(Listed branch) {
        return "ROLLBACK PREPARED E'" + branch.text().replace("\\", "\\\\").replace("'", "''") + "'";
    }

    @Override
    public String lockSql(List<String> tables) {
        return "lock table " + String.join(", ", tables) + " in access exclusive mode";
    }
}
