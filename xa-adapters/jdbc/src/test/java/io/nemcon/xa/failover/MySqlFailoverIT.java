package io.nemcon.xa.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.MySqlAdapter;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failovers of MySQL with GTIDs, over Connector/J. */
class MySqlFailoverIT extends FailoverConformance {

    private static final String[] SERVER_OPTIONS = {
        "--gtid-mode=ON", "--enforce-gtid-consistency=ON", "--innodb-flush-method=nosync"
    };

    @Override
    InnoDbServer startPrimary() {
        return InnoDbServer.startMySql(SERVER_OPTIONS);
    }

    @Override
    InnoDbServer startReplica(InnoDbServer primary) throws SQLException {
        return primary.startReplica(SERVER_OPTIONS);
    }

    @Override
    String url(String servers, String database) {
        return "jdbc:mysql://" + servers + "/" + database + "?sslMode=DISABLED&allowPublicKeyRetrieval=true";
    }

    @Override
    String globalPrivileges() {
        return "xa_recover_admin, process";
    }

    @Test
    void theDoctorWarnsOfReplicationFiltersIfItSeesAReplica() throws SQLException {
        awaitReplication(primary, replica);
        AdapterSettings settings = new AdapterSettings(
                new ResourceName("orders"),
                url("127.0.0.1:" + primary.port(), "sync"),
                "root",
                "",
                Map.of(),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);

        assertThat(new MySqlAdapter().examinee(settings).facts().findings())
                .anySatisfy(finding -> assertThat(finding.check()).isEqualTo("replicas"))
                .noneMatch(finding -> finding.verdict() == Finding.Verdict.PROBLEM);
    }

    /** The manual recommends a copy of a stopped replica as a backup. Restoring it is a start on those files. */
    @Test
    @Tag("release")
    void theFilesOfAStoppedReplicaKeepItsPreparedBranches() throws Exception {
        primary.execute(
                "xa start 'backup'", "insert into sync.mark values (-1)", "xa end 'backup'", "xa prepare 'backup'");
        awaitReplication(primary, replica);

        replica.execute("set persist read_only = on");
        replica.process().stop();
        replica.startAgain();

        assertThat(queryValue(replica, "xa recover")).isNotNull();
        primary.execute("xa commit 'backup'");
        awaitReplication(primary, replica);
        assertThat(queryValue(replica, "select 1 from sync.mark where id = -1")).isNotNull();
    }
}
