package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ClassFile.Member;
import io.nemcon.spring.boot.code.ControlFlow.Kind;
import io.nemcon.spring.boot.code.ControlFlow.Step;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns the instructions of one method into the steps of its {@link ControlFlow} (JVMS §6.5). */
final class StepReader {
    private static final int ILOAD = 21;
    private static final int ILOAD_0 = 26;
    private static final int ALOAD_3 = 45;
    private static final int ISTORE = 54;
    private static final int ISTORE_0 = 59;
    private static final int ASTORE_3 = 78;
    private static final int IINC = 132;
    private static final int IFEQ = 153;
    private static final int GOTO = 167;
    private static final int JSR = 168;
    private static final int RET = 169;
    private static final int TABLESWITCH = 170;
    private static final int LOOKUPSWITCH = 171;
    private static final int IRETURN = 172;
    private static final int RETURN = 177;
    private static final int INVOKEVIRTUAL = 182;
    private static final int INVOKEINTERFACE = 185;
    private static final int INVOKEDYNAMIC = 186;
    private static final int ATHROW = 191;
    private static final int WIDE = 196;
    private static final int IFNULL = 198;
    private static final int IFNONNULL = 199;
    private static final int GOTO_W = 200;
    private static final int JSR_W = 201;

    private final ByteBuffer code;
    private final List<Step> steps = new ArrayList<>();

    /** What the previous instruction has called or loaded. */
    private @Nullable Member called;

    private int loaded = ControlFlow.NO_VARIABLE;

    StepReader(ByteBuffer code) {
        this.code = code;
    }

    List<Step> steps() {
        return List.copyOf(steps);
    }

    /** Must be called for each instruction in turn, with the members that it refers to. */
    void read(int at, int line, List<Member> members) {
        int opcode = byteAt(byteAt(at) == WIDE ? at + 1 : at);
        Kind kind = kindOf(opcode);
        if (kind == Kind.CALL || kind == Kind.LAMBDA) {
            members.stream()
                    .filter(member -> member.descriptor().startsWith("("))
                    .findFirst()
                    .ifPresent(
                            method -> steps.add(new Step(at, line, kind, method, ControlFlow.NO_VARIABLE, List.of())));
        } else if (kind != null) {
            int variable = kind == Kind.STORE ? variableOf(at, opcode, ISTORE_0) : loaded;
            steps.add(new Step(at, line, kind, called, variable, targetsOf(at, opcode)));
        }
        called = kind == Kind.CALL ? members.get(0) : null;
        loaded = opcode >= ILOAD && opcode <= ALOAD_3 ? variableOf(at, opcode, ILOAD_0) : ControlFlow.NO_VARIABLE;
    }

    /** A subroutine of an old compiler counts as a branch whose one side ends at its {@code ret}. */
    private static @Nullable Kind kindOf(int opcode) {
        return switch (opcode) {
            case GOTO, GOTO_W, TABLESWITCH, LOOKUPSWITCH, RET -> Kind.JUMP;
            case IFNULL, IFNONNULL, JSR, JSR_W -> Kind.BRANCH;
            case INVOKEDYNAMIC -> Kind.LAMBDA;
            case ATHROW -> Kind.THROW;
            case IINC -> Kind.STORE;
            default -> kindOfRange(opcode);
        };
    }

    private static @Nullable Kind kindOfRange(int opcode) {
        if (opcode >= ISTORE && opcode <= ASTORE_3) {
            return Kind.STORE;
        }
        if (opcode >= IFEQ && opcode < GOTO) {
            return Kind.BRANCH;
        }
        if (opcode >= IRETURN && opcode <= RETURN) {
            return Kind.RETURN;
        }
        return opcode >= INVOKEVIRTUAL && opcode <= INVOKEINTERFACE ? Kind.CALL : null;
    }

    /** @param firstShort the first of the opcodes that contain their variable's number */
    private int variableOf(int at, int opcode, int firstShort) {
        if (byteAt(at) == WIDE) {
            return Short.toUnsignedInt(code.getShort(at + 2));
        }
        return opcode < firstShort || opcode == IINC ? byteAt(at + 1) : (opcode - firstShort) % 4;
    }

    private List<Integer> targetsOf(int at, int opcode) {
        int table = at + 4 - at % 4;
        return switch (opcode) {
            case TABLESWITCH -> casesOf(at, table, code.getInt(table + 8) - code.getInt(table + 4) + 1, 4);
            case LOOKUPSWITCH -> casesOf(at, table, code.getInt(table + 4), 8);
            case GOTO_W, JSR_W -> List.of(at + code.getInt(at + 1));
            default ->
                opcode == GOTO || kindOf(opcode) == Kind.BRANCH ? List.of(at + code.getShort(at + 1)) : List.of();
        };
    }

    /** Both kinds of switch begin with the default, and have the first case's offset 12 bytes behind it. */
    private List<Integer> casesOf(int at, int table, int cases, int entrySize) {
        return IntStream.concat(
                        IntStream.of(table), IntStream.range(0, cases).map(index -> table + 12 + entrySize * index))
                .mapToObj(entry -> at + code.getInt(entry))
                .toList();
    }

    private int byteAt(int at) {
        return Byte.toUnsignedInt(code.get(at));
    }
}
