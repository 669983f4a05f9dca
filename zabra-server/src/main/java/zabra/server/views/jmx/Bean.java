package zabra.server.views.jmx;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.InvalidAttributeValueException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanException;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanParameterInfo;
import javax.management.ReflectionException;

/** A JMX bean built from maps of attributes and operations. */
final class Bean implements DynamicMBean {
    /**
     * An attribute.
     *
     * @param write null for one that cannot be set
     */
    private record Value(Class<?> type, Supplier<?> read, Consumer<Object> write) {}

    /** An operation with string arguments. */
    private record Operation(
            Class<?> type, List<String> parameters, Function<List<String>, ?> run) {}

    private final String description;
    private final Map<String, Value> attributes = new LinkedHashMap<>();
    private final Map<String, Operation> operations = new LinkedHashMap<>();
    private Runnable look = () -> {};

    /**
     * @param description shown by JMX clients
     */
    Bean(String description) {
        this.description = description;
    }

    /** Adds an attribute of this type. */
    <T> Bean with(String name, Class<T> type, Supplier<? extends T> read) {
        attributes.put(name, new Value(type, read, null));
        return this;
    }

    /**
     * Adds a whole number that can be set.
     *
     * @param write may refuse a value by an {@code IllegalArgumentException}
     */
    Bean settable(String name, Supplier<Integer> read, Consumer<Integer> write) {
        attributes.put(name, new Value(int.class, read, value -> write.accept((Integer) value)));
        return this;
    }

    /** Adds a decimal that can be set. */
    Bean settableDecimal(String name, Supplier<Double> read, Consumer<Double> write) {
        attributes.put(name, new Value(double.class, read, value -> write.accept((Double) value)));
        return this;
    }

    /** Adds an operation without arguments or result. */
    Bean doing(String name, Runnable action) {
        return answering(
                name,
                void.class,
                List.of(),
                _ -> {
                    action.run();
                    return null;
                });
    }

    /** Adds an operation without arguments. */
    <T> Bean giving(String name, Class<T> type, Supplier<? extends T> action) {
        return answering(name, type, List.of(), _ -> action.get());
    }

    /**
     * Adds an operation with string arguments.
     *
     * @param parameters their names
     */
    <T> Bean answering(
            String name,
            Class<T> type,
            List<String> parameters,
            Function<List<String>, ? extends T> action) {
        operations.put(name, new Operation(type, parameters, action));
        return this;
    }

    /** Sets an action that runs before each read of the bean. */
    void whenLookedAt(Runnable action) {
        look = action;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        look.run();
        return value(name).read().get();
    }

    private Value value(String name) throws AttributeNotFoundException {
        Value value = attributes.get(name);
        if (value == null) {
            throw new AttributeNotFoundException(name);
        }
        return value;
    }

    @Override
    public void setAttribute(Attribute attribute)
            throws AttributeNotFoundException, InvalidAttributeValueException {
        String name = attribute.getName();
        Value value = value(name);
        if (value.write() == null) {
            throw new AttributeNotFoundException(
                    name + " cannot be set: change the configuration, and restart");
        }
        if (!MethodType.methodType(value.type())
                .wrap()
                .returnType()
                .isInstance(attribute.getValue())) {
            throw new InvalidAttributeValueException(name + " is of type " + value.type());
        }
        try {
            value.write().accept(attribute.getValue());
        } catch (IllegalArgumentException e) {
            throw new InvalidAttributeValueException(name + ": " + e.getMessage());
        }
    }

    /** Skips unknown attributes. */
    @Override
    public AttributeList getAttributes(String[] names) {
        look.run();
        AttributeList all = new AttributeList();
        for (String name : names) {
            Value value = attributes.get(name);
            if (value != null) {
                all.add(new Attribute(name, value.read().get()));
            }
        }
        return all;
    }

    /** Returns the attributes that were set. */
    @Override
    public AttributeList setAttributes(AttributeList wanted) {
        AttributeList done = new AttributeList();
        for (Attribute attribute : wanted.asList()) {
            try {
                setAttribute(attribute);
                done.add(attribute);
            } catch (AttributeNotFoundException | InvalidAttributeValueException e) {
                // The result omits it.
            }
        }
        return done;
    }

    @Override
    public Object invoke(String name, Object[] arguments, String[] signature)
            throws ReflectionException, MBeanException {
        Operation operation = operations.get(name);
        int given = arguments == null ? 0 : arguments.length;
        if (operation == null || operation.parameters().size() != given) {
            throw new ReflectionException(new NoSuchMethodException(name));
        }
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < given; i++) {
            texts.add(String.valueOf(arguments[i]));
        }
        try {
            return operation.run().apply(texts);
        } catch (IllegalArgumentException e) {
            throw new MBeanException(e, e.getMessage());
        }
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        look.run();
        List<MBeanAttributeInfo> readable = new ArrayList<>();
        attributes.forEach((name, value) ->
                readable.add(
                        new MBeanAttributeInfo(
                                name,
                                value.type().getName(),
                                name,
                                true,
                                value.write() != null,
                                false)));
        List<MBeanOperationInfo> callable = new ArrayList<>();
        operations.forEach((name, operation) ->
                callable.add(
                        new MBeanOperationInfo(
                                name,
                                name,
                                operation.parameters().stream()
                                        .map(each ->
                                                new MBeanParameterInfo(
                                                        each, String.class.getName(), each))
                                        .toArray(MBeanParameterInfo[]::new),
                                operation.type().getName(),
                                MBeanOperationInfo.ACTION)));
        return new MBeanInfo(
                Bean.class.getName(),
                description,
                readable.toArray(new MBeanAttributeInfo[0]),
                null,
                callable.toArray(new MBeanOperationInfo[0]),
                null);
    }
}
