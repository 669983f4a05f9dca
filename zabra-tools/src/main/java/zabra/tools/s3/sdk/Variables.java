package zabra.tools.s3.sdk;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import zabra.tools.settings.WrongSettingException;

/** The environment. White space around a value does not count, and an empty value is absent. */
record Variables(Map<String, String> all) {
    /** The first of these variables that is set. */
    Optional<String> first(String... names) {
        for (String name : names) {
            if (!all.getOrDefault(name, "").isBlank()) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    /** The value of the first of these variables that is set. */
    Optional<String> get(String... names) {
        return first(names).map(name -> all.get(name).strip());
    }

    /** The same, for a value that must have a form. The error does not show the value. */
    Optional<String> matching(String pattern, String expected, String... names) throws IOException {
        Optional<String> value = get(names);
        if (value.isPresent() && !value.get().matches(pattern)) {
            throw new WrongSettingException(first(names).orElseThrow() + " must be " + expected);
        }
        return value;
    }

    Optional<Endpoint> endpoint(String... names) throws IOException {
        Optional<String> name = first(names);
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(Endpoint.parse(name.get(), get(names).orElseThrow()));
    }

    @Override
    public String toString() {
        return all.keySet().toString();
    }
}
