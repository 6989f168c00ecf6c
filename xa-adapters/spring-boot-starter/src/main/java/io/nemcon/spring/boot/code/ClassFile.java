package io.nemcon.spring.boot.code;

import io.nemcon.spring.boot.code.ControlFlow.Handler;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The methods of a class file, with the members that they refer to and their control flow (JVMS §4). The file's version is ignored, and an unknown
 * constant or instruction is an error. Immutable.
 *
 * @param name with dots, like all names of classes here
 */
record ClassFile(String name, String superclass, List<String> interfaces, List<Code> methods) {

    /** A method, a constructor or a field. */
    record Member(String owner, String name, String descriptor) {
        /** Empty unless it is a method that returns an object. */
        String returnType() {
            int start = descriptor.indexOf(")L");
            return start < 0
                    ? ""
                    : descriptor.substring(start + 2, descriptor.length() - 1).replace('/', '.');
        }

        boolean isConstructor() {
            return name.equals("<init>");
        }
    }

    /**
     * @param uses what the method calls, the static fields that it reads, and its lambdas and method references
     * @param tasks those of its uses that are a {@code Runnable}, which somebody may run at another time
     */
    record Code(Member method, Set<Member> uses, Set<Member> tasks, ControlFlow flow) {}

    /** @throws IOException if the bytes are not understood */
    static ClassFile parse(byte[] bytes) throws IOException {
        try {
            return new Parser(bytes).parse();
        } catch (RuntimeException malformed) {
            throw new IOException("the class file is malformed", malformed);
        }
    }

    /** Whether one of its methods uses a class whose name begins like this. */
    boolean uses(List<String> prefixes) {
        return methods.stream()
                .flatMap(code -> code.uses().stream())
                .anyMatch(use -> ApplicationPackages.startsWithAny(use.owner(), prefixes));
    }

    private static final class Parser {
        private static final int MAGIC = 0xCAFEBABE;
        private static final int UTF8 = 1;
        private static final int LONG = 5;
        private static final int DOUBLE = 6;
        private static final int METHOD_HANDLE = 15;

        private static final int IINC = 132;
        private static final int TABLESWITCH = 170;
        private static final int LOOKUPSWITCH = 171;
        private static final int GETSTATIC = 178;
        private static final int INVOKEVIRTUAL = 182;
        private static final int INVOKEINTERFACE = 185;
        private static final int INVOKEDYNAMIC = 186;
        private static final int WIDE = 196;

        /** The length of each instruction by its opcode, 20 in a line; 0 where it varies (JVMS §6.5). */
        private static final String LENGTHS = "11111111111111112323"
                + "32222211111111111111"
                + "11111111111111222221"
                + "11111111111111111111"
                + "11111111111111111111"
                + "11111111111111111111"
                + "11111111111131111111"
                + "11111111111113333333"
                + "33333333320011111133"
                + "33333553231133110433"
                + "55";

        /** A method with the position of its instructions. */
        private record Body(Member method, int start, int length) {}

        private final byte[] bytes;
        private final ByteBuffer in;
        private final List<Body> bodies = new ArrayList<>();

        /** The position of each entry of the BootstrapMethods attribute. */
        private final List<Integer> bootstraps = new ArrayList<>();

        /** The position of each constant, behind its tag. */
        private int[] constants = {};

        Parser(byte[] bytes) {
            this.bytes = bytes;
            this.in = ByteBuffer.wrap(bytes);
        }

        ClassFile parse() throws IOException {
            if (in.getInt() != MAGIC) {
                throw new IOException("it is no class file");
            }
            skip(4); // version
            readConstants();
            skip(2); // flags
            String name = className(next());
            int superclass = next();
            List<String> interfaces = new ArrayList<>();
            for (int count = next(); count > 0; count--) {
                interfaces.add(className(next()));
            }
            readMembers(name); // fields
            readMembers(name); // methods
            readClassAttributes();
            List<Code> methods = new ArrayList<>();
            for (Body body : bodies) {
                methods.add(codeOf(body));
            }
            return new ClassFile(name, superclass == 0 ? "" : className(superclass), interfaces, methods);
        }

        private void readConstants() throws IOException {
            constants = new int[next()];
            int index = 1;
            while (index < constants.length) {
                int tag = in.get();
                constants[index] = in.position();
                skip(
                        switch (tag) {
                            case UTF8 -> next();
                            case 7, 8, 16, 19, 20 -> 2;
                            case METHOD_HANDLE -> 3;
                            case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
                            case LONG, DOUBLE -> 8;
                            default -> throw new IOException("the class file has the unknown constant tag " + tag);
                        });
                index += tag == LONG || tag == DOUBLE ? 2 : 1;
            }
        }

        private void readMembers(String owner) throws IOException {
            for (int members = next(); members > 0; members--) {
                skip(2); // flags
                Member member = new Member(owner, text(next()), text(next()));
                for (int attributes = next(); attributes > 0; attributes--) {
                    boolean isCode = text(next()).equals("Code");
                    int length = in.getInt();
                    if (isCode) {
                        bodies.add(new Body(member, in.position() + 8, in.getInt(in.position() + 4)));
                    }
                    skip(length);
                }
            }
        }

        private void readClassAttributes() throws IOException {
            for (int attributes = next(); attributes > 0; attributes--) {
                boolean hasBootstraps = text(next()).equals("BootstrapMethods");
                int length = in.getInt();
                int end = in.position() + length;
                for (int entries = hasBootstraps ? next() : 0; entries > 0; entries--) {
                    bootstraps.add(in.position());
                    skip(2);
                    skip(2 * next());
                }
                in.position(end);
            }
        }

        private Code codeOf(Body body) throws IOException {
            Set<Member> uses = new LinkedHashSet<>();
            Set<Member> tasks = new LinkedHashSet<>();
            in.position(body.start() + body.length());
            List<Handler> handlers = readHandlers();
            NavigableMap<Integer, Integer> lines = readLines();
            StepReader steps = new StepReader(in.slice(body.start(), body.length()));
            for (int at = body.start(); at < body.start() + body.length(); at += lengthAt(at, body.start())) {
                int opcode = Byte.toUnsignedInt(bytes[at]);
                List<Member> members = List.of();
                if (opcode == GETSTATIC || (opcode >= INVOKEVIRTUAL && opcode <= INVOKEINTERFACE)) {
                    members = List.of(member(numberAt(at + 1)));
                } else if (opcode == INVOKEDYNAMIC) {
                    members = targetsOf(constants[numberAt(at + 1)], tasks);
                }
                uses.addAll(members);
                Map.Entry<Integer, Integer> line = lines.floorEntry(at - body.start());
                steps.read(at - body.start(), line == null ? 0 : line.getValue(), members);
            }
            return new Code(body.method(), uses, tasks, new ControlFlow(steps.steps(), handlers));
        }

        private List<Handler> readHandlers() throws IOException {
            List<Handler> handlers = new ArrayList<>();
            for (int entries = next(); entries > 0; entries--) {
                int start = next();
                int end = next();
                int target = next();
                int type = next();
                handlers.add(new Handler(start, end, target, type == 0 ? Throwable.class.getName() : className(type)));
            }
            return handlers;
        }

        /** Reads the attributes of a method's code, and returns the line that begins at each offset. */
        private NavigableMap<Integer, Integer> readLines() throws IOException {
            NavigableMap<Integer, Integer> lines = new TreeMap<>();
            for (int attributes = next(); attributes > 0; attributes--) {
                boolean hasLines = text(next()).equals("LineNumberTable");
                int length = in.getInt();
                int end = in.position() + length;
                for (int entries = hasLines ? next() : 0; entries > 0; entries--) {
                    lines.put(next(), next());
                }
                in.position(end);
            }
            return lines;
        }

        private List<Member> targetsOf(int callSite, Set<Member> tasks) throws IOException {
            int bootstrap = bootstraps.get(numberAt(callSite));
            boolean isTask =
                    text(numberAt(constants[numberAt(callSite + 2)] + 2)).endsWith(")Ljava/lang/Runnable;");
            int[] handles = IntStream.range(0, numberAt(bootstrap + 2))
                    .map(argument -> constants[numberAt(bootstrap + 4 + 2 * argument)])
                    .filter(constant -> bytes[constant - 1] == METHOD_HANDLE)
                    .toArray();
            List<Member> targets = new ArrayList<>();
            for (int handle : handles) {
                targets.add(member(numberAt(handle + 1)));
            }
            if (isTask) {
                tasks.addAll(targets);
            }
            return targets;
        }

        private int lengthAt(int at, int start) throws IOException {
            int opcode = Byte.toUnsignedInt(bytes[at]);
            int padded = 4 - (at - start) % 4;
            int length =
                    switch (opcode) {
                        case TABLESWITCH ->
                            padded + 12 + 4 * (in.getInt(at + padded + 8) - in.getInt(at + padded + 4) + 1);
                        case LOOKUPSWITCH -> padded + 8 + 8 * in.getInt(at + padded + 4);
                        case WIDE -> Byte.toUnsignedInt(bytes[at + 1]) == IINC ? 6 : 4;
                        default -> opcode < LENGTHS.length() ? LENGTHS.charAt(opcode) - '0' : 0;
                    };
            if (length <= 0) {
                throw new IOException("the class file has the unknown instruction " + opcode);
            }
            return length;
        }

        private Member member(int index) throws IOException {
            int nameAndType = constants[numberAt(constants[index] + 2)];
            return new Member(
                    className(numberAt(constants[index])),
                    text(numberAt(nameAndType)),
                    text(numberAt(nameAndType + 2)));
        }

        private String className(int index) throws IOException {
            return text(numberAt(constants[index])).replace('/', '.');
        }

        private String text(int index) throws IOException {
            int at = constants[index];
            return new DataInputStream(new ByteArrayInputStream(bytes, at, bytes.length - at)).readUTF();
        }

        private int numberAt(int position) {
            return Short.toUnsignedInt(in.getShort(position));
        }

        private int next() {
            return Short.toUnsignedInt(in.getShort());
        }

        private void skip(int length) {
            in.position(in.position() + length);
        }
    }
}
