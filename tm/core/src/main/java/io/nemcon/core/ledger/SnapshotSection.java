package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.Enums;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import java.util.stream.Stream;

/**
 * The optional sections of a snapshot, from format 16 on. Each is written with its ordinal and its length, and only if
 * it has content. To add one, add a constant at the end. Its state may only come into being with a ledger version that
 * knows the section, and adds nothing to the state's hash while it is empty.
 */
enum SnapshotSection {
    OUTCOME_RETENTION {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.sessions.all().stream().anyMatch(session -> !session.retention.isEmpty());
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.sessions.all().forEach(session -> session.retention.writeTo(out));
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.sessions.all().forEach(session -> session.retention.readFrom(in));
            ledger.sessions.noteAwaitedScans();
        }
    },

    CREDENTIALS {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.sessions.all().stream().anyMatch(session -> !session.credential.isEmpty());
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.sessions.all().forEach(session -> out.writeString(session.credential));
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.sessions.all().forEach(session -> session.credential = in.readString());
        }
    },

    USED_DATABASES {
        @Override
        boolean isNeeded(Ledger ledger) {
            return !new UsedDatabases(ledger).isEmpty();
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            new UsedDatabases(ledger).writeTo(out);
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            new UsedDatabases(ledger).readFrom(in);
        }
    },

    HELD_BRANCHES {
        @Override
        boolean isNeeded(Ledger ledger) {
            return !ledger.unlistedCommits.isEmpty()
                    || ledger.resources.all().stream()
                            .anyMatch(resource -> !resource.review.equals(RestoreReview.NONE));
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.review.writeTo(out));
            ledger.unlistedCommits.writeTo(out);
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.review = RestoreReview.readFrom(in));
            ledger.unlistedCommits.readFrom(in);
        }
    },

    PRIMARIES {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.resources.all().stream().anyMatch(resource -> !resource.binding.isEmpty());
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.binding.writeTo(out));
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.binding.readFrom(in));
        }
    },

    COMMIT_COUNTERS {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.resources.all().stream().anyMatch(resource -> !resource.counters.isEmpty());
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.counters.writeTo(out));
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.counters.readFrom(in));
        }
    },
    JOIN_KEYS {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.keylessUntilMs != 0;
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            out.writeLong(ledger.keylessUntilMs);
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.keylessUntilMs = in.readLong();
        }
    },
    SERVICES {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.lastServiceEndIndex != 0
                    || ledger.sessions.all().stream().anyMatch(session -> session.service.number() != 0);
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            out.writeVar(ledger.lastServiceEndIndex);
            ledger.sessions.all().forEach(session -> session.service.writeTo(out));
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.lastServiceEndIndex = in.readVar();
            ledger.sessions.all().forEach(session -> session.service = SessionCommand.DescribeService.readFrom(in));
        }
    },
    ON_LOSS {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.resources.all().stream().anyMatch(resource -> resource.workGoesOnAfterLoss);
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.resources.all().forEach(resource -> out.writeBoolean(resource.workGoesOnAfterLoss));
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.resources.all().forEach(resource -> resource.workGoesOnAfterLoss = in.readBoolean());
        }
    },
    FORMER_HOLDERS {
        @Override
        boolean isNeeded(Ledger ledger) {
            return ledger.audit.namesAnybody();
        }

        @Override
        void write(ByteWriter out, Ledger ledger) {
            ledger.audit.writeAffected(out);
        }

        @Override
        void read(ByteReader in, Ledger ledger) {
            ledger.audit.readAffected(in);
        }
    };

    abstract boolean isNeeded(Ledger ledger);

    abstract void write(ByteWriter out, Ledger ledger);

    /** Reads it into a ledger that has everything but the later sections. */
    abstract void read(ByteReader in, Ledger ledger);

    static List<SnapshotSection> neededBy(Ledger ledger) {
        return Stream.of(values()).filter(section -> section.isNeeded(ledger)).toList();
    }

    static void writeAll(ByteWriter out, List<SnapshotSection> sections, Ledger ledger) {
        out.writeVar(sections.size());
        for (SnapshotSection section : sections) {
            ByteWriter content = new ByteWriter();
            section.write(content, ledger);
            Enums.write(out, section);
            out.writeBytes(content.toByteArray());
        }
    }

    static void readAll(ByteReader in, Ledger ledger) {
        for (int left = in.readCount(in.remaining()); left > 0; left--) {
            SnapshotSection section = Enums.read(in, values());
            ByteReader content = in.readPart();
            section.read(content, ledger);
            content.requireEnd("section " + section + " of a snapshot");
        }
    }
}
