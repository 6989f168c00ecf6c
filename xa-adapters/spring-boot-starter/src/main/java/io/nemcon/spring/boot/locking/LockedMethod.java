package io.nemcon.spring.boot.locking;

import io.nemcon.spring.boot.lock.TransactionLock;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.OpPlus;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardTypeConverter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * The parsed {@link TransactionLock} of a method.
 *
 * @param waitTime null to wait until the transaction times out
 */
record LockedMethod(
        Method method, List<SpelExpression> keys, @Nullable Duration waitTime) {

    private static final ParameterNameDiscoverer PARAMETERS = new DefaultParameterNameDiscoverer();

    /** @throws UnsafeBeanException if the annotation is not valid */
    static LockedMethod parse(Method method, TransactionLock annotation, UnaryOperator<String> placeholders) {
        if (annotation.value().length == 0) {
            throw new UnsafeBeanException(describe(method) + " names no lock.", "Give it at least one expression.");
        }
        return new LockedMethod(
                method,
                Arrays.stream(annotation.value()).map(key -> key(method, key)).toList(),
                annotation.waitTime().isEmpty() ? null : waitTime(method, placeholders.apply(annotation.waitTime())));
    }

    static String describe(Method method) {
        return "@TransactionLock on " + ClassUtils.getQualifiedMethodName(method);
    }

    private static SpelExpression key(Method method, String text) {
        SpelExpression key;
        try {
            key = new SpelExpressionParser().parseRaw(text);
        } catch (ParseException | IllegalArgumentException invalid) {
            throw new UnsafeBeanException(
                    describe(method) + " has an invalid expression: " + invalid.getMessage(),
                    "Put literal text in single quotes, as in \"'account:' + #id\".");
        }
        requireKnownVariables(method, key.getAST(), variablesOf(method));
        refuseBareWords(method, key.getAST());
        return key;
    }

    /** SpEL takes such a word for a property of the bean, and would only fail when the method is called. */
    private static void refuseBareWords(Method method, SpelNode node) {
        if (node instanceof PropertyOrFieldReference word) {
            throw new UnsafeBeanException(
                    describe(method) + " has the bare word " + word.getName() + " in an expression.",
                    "Put literal text in single quotes, and write # before the name of a parameter.");
        } else if (node instanceof CompoundExpression) {
            refuseBareWords(method, node.getChild(0));
        } else if (node instanceof OpPlus) {
            for (int child = 0; child < node.getChildCount(); child++) {
                refuseBareWords(method, node.getChild(child));
            }
        }
    }

    private static Set<String> variablesOf(Method method) {
        Set<String> variables = new LinkedHashSet<>(List.of("#this", "#root"));
        String[] names = PARAMETERS.getParameterNames(method);
        for (int index = 0; index < method.getParameterCount(); index++) {
            variables.addAll(List.of("#p" + index, "#a" + index));
            if (names != null) {
                variables.add("#" + names[index]);
            }
        }
        return variables;
    }

    /** An unknown variable is null in SpEL, so the method would take another lock than the others that it excludes. */
    private static void requireKnownVariables(Method method, SpelNode node, Set<String> variables) {
        if (node instanceof VariableReference && !variables.contains(node.toStringAST())) {
            throw new UnsafeBeanException(
                    describe(method) + " uses " + node.toStringAST() + ", which is not one of its parameters.",
                    "Correct the name, compile with -parameters, or use #p0, #p1 and so on.");
        }
        for (int child = 0; child < node.getChildCount(); child++) {
            requireKnownVariables(method, node.getChild(child), variables);
        }
    }

    private static Duration waitTime(Method method, String text) {
        try {
            Duration waitTime = DurationStyle.detectAndParse(text);
            if (!waitTime.isNegative()) {
                return waitTime;
            }
        } catch (IllegalArgumentException invalid) {
            // reported below, like a negative time
        }
        throw new UnsafeBeanException(
                describe(method) + " has the invalid waitTime '" + text + "'.", "Give a time such as 5s or 500ms.");
    }

    /** Returns the names of the locks that a call of this bean with these arguments needs. */
    String[] names(Object bean, Object[] arguments) {
        MethodBasedEvaluationContext context = new MethodBasedEvaluationContext(bean, method, arguments, PARAMETERS);
        context.setTypeConverter(new StandardTypeConverter() {
            /** SpEL asks this before it appends a value to a text. */
            @Override
            public boolean canConvert(@Nullable TypeDescriptor source, TypeDescriptor target) {
                if (source != null && !source.isArray() && target.getType() == String.class) {
                    requireOwnText(source.getObjectType());
                }
                return super.canConvert(source, target);
            }
        });
        List<String> names = new ArrayList<>();
        for (SpelExpression key : keys) {
            for (Object name : elementsOf(key.getValue(context))) {
                if (name == null) {
                    throw new IllegalArgumentException(
                            describe(method) + ": the expression " + key.getExpressionString() + " yields null");
                }
                requireOwnText(name.getClass());
                names.add(name.toString());
            }
        }
        return names.toArray(String[]::new);
    }

    /** The default text of an object differs for each instance, so such a lock would exclude nobody. */
    private void requireOwnText(Class<?> type) {
        Method toString = ClassUtils.getMethodIfAvailable(type, "toString", new Class<?>[0]);
        if (toString != null && toString.getDeclaringClass() == Object.class) {
            throw new IllegalArgumentException(describe(method) + ": a " + type.getTypeName()
                    + " can't name a lock, because it has no toString() of its own; use one of its properties, such"
                    + " as its id");
        }
    }

    private static Collection<?> elementsOf(@Nullable Object value) {
        if (value instanceof Collection<?> collection) {
            return collection;
        }
        return Arrays.asList(ObjectUtils.isArray(value) ? ObjectUtils.toObjectArray(value) : new Object[] {value});
    }
}
