package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractCase.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.client.branch.NamedXa;
import io.nemcon.fixtures.database.PlainSql;
import jakarta.transaction.RollbackException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** The tests of the promises about ordinary JDBC work. */
final class JdbcPromises {

    private JdbcPromises() {}

    static void commitsOrRollsBackWithOtherResources(ContractCase test) throws Exception {
        ContractApplication application = test.open();
        XAResource veto = mock(XAResource.class);
        when(veto.prepare(any())).thenThrow(new XAException(XAException.XA_RBROLLBACK));

        application.beginTransfer(1);
        application.nemcon().transactionManager().getTransaction().enlistResource(new NamedXa("veto", veto));
        assertThatThrownBy(application.transaction()::commit).isInstanceOf(RollbackException.class);
        test.assertTransferred(1, 0);

        application.transfer(1);
        test.assertTransferred(1, 1);
    }

    static void rollsBackToASavepoint(ContractCase test) throws Exception {
        ContractApplication application = test.open();
        application.beginTransfer(1);
        try (Connection connection = application.orders().getConnection()) {
            Savepoint savepoint = connection.setSavepoint();
            application.withdraw(1);
            connection.rollback(savepoint);
        }
        application.transaction().commit();

        test.assertTransferred(1, 1);
    }

    static void usesATemporaryTable(ContractCase test) throws Exception {
        Product product = test.combination().product();
        String create = switch (product) {
            case H2 -> "create local temporary table amount (n int)";
            case DERBY -> "declare global temporary table amount (n int) not logged";
            case FIREBIRD -> "create global temporary table amount (n int)";
            default -> "create temporary table amount (n int)";
        };
        String table = product == Product.DERBY ? "session.amount" : "amount";
        ContractApplication application = test.open();
        if (product == Product.FIREBIRD) {
            // In Firebird only the rows of a temporary table are temporary.
            PlainSql.execute(application.orders(), create);
        }
        application.transaction().begin();
        try (Connection connection = application.orders().getConnection()) {
            if (product != Product.FIREBIRD) {
                execute(connection, create);
            }
            execute(connection, "insert into " + table + " values (3)");
            execute(connection, "update account set balance = balance - (select n from " + table + ") where id = 1");
        }
        application.transaction().commit();

        assertThat(test.withdrawnAmount(1)).isEqualTo(3);
    }

    static void refusesStatementsThatCommit(ContractCase test) throws Exception {
        ContractApplication application = test.open();
        List<String> statements = new ArrayList<>(test.database().implicitCommitStatements());
        statements.add("commit");
        for (String statement : statements) {
            application.beginTransfer(1);
            try (Connection connection = application.orders().getConnection()) {
                assertThatThrownBy(() -> execute(connection, statement), statement)
                        .hasMessageContaining("refused");
            }
            application.transaction().rollback();

            test.assertTransferred(1, 0);
        }
    }

    static void rollsBackOpenTransactionOnClose(ContractCase test) throws Exception {
        ContractApplication application = test.open();
        application.transfer(1);
        application.beginTransfer(1);
        application.nemcon().transactionManager().suspend();

        application.close();

        assertThatThrownBy(application.orders()::getConnection).isInstanceOf(SQLException.class);
        test.open().transfer(1);
        test.assertTransferred(1, 2);
    }
}
