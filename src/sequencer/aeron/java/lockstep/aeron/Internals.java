package lockstep.aeron;

import io.aeron.cluster.ConsensusModule;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;

/**
 * Reflective access to private members of Aeron's components. Callers look them up at
 * startup, so an Aeron version that lacks one stops the node then, not during an election.
 *
 * <p>A JVM may refuse or ignore a write to a final field. Every field that is written therefore
 * goes through {@link #replace}, {@link #patchedLong} or {@link #mutable}, which stop the node at
 * startup too.
 */
final class Internals {
  private Internals() {}

  static Object agentOf(final ConsensusModule module) throws ReflectiveOperationException {
    return valueOf(module, "conductor");
  }

  static Object valueOf(final Object owner, final String name) throws ReflectiveOperationException {
    return field(owner.getClass(), name).get(owner);
  }

  static Field field(final Class<?> type, final String name) throws NoSuchFieldException {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (final Field field : owner.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          field.setAccessible(true);
          return field;
        }
      }
    }
    throw new NoSuchFieldException(type.getName() + "." + name);
  }

  /** Sets a field, which may be final, and checks that it holds the new value. */
  static void replace(final Object owner, final String name, final Object value)
      throws NoSuchFieldException {
    final Field field = field(owner.getClass(), name);
    try {
      field.set(owner, value);
      if (!value.equals(field.get(owner))) {
        throw failedPatch(field, "the field kept its value");
      }
    } catch (final IllegalAccessException | IllegalArgumentException ex) {
      throw failedPatch(field, ex.getMessage());
    }
  }

  /** A long field, which may be final, after a trial write that is undone. */
  static Field patchedLong(final Object owner, final String name)
      throws ReflectiveOperationException {
    final Field field = field(owner.getClass(), name);
    final long value = field.getLong(owner);
    replace(owner, name, value + 1);
    replace(owner, name, value);
    return field;
  }

  /** A field that any JVM lets us write. For objects that do not exist yet at startup. */
  static Field mutable(final Class<?> type, final String name, final Class<?> valueType)
      throws NoSuchFieldException {
    final Field field = field(type, name);
    if (Modifier.isFinal(field.getModifiers()) || field.getType() != valueType) {
      throw failedPatch(field, "the field is not a mutable " + valueType);
    }
    return field;
  }

  private static IllegalStateException failedPatch(final Field field, final String why) {
    return new IllegalStateException(
        String.format(
            "the patch of %s.%s failed on Java %d (%s). Elections are unsafe without it: use this"
                + " release's aeron-all.jar and a tested Java (docs/operate/operations.md)",
            field.getDeclaringClass().getName(), field.getName(), Runtime.version().feature(), why));
  }

  static Method method(final Class<?> type, final String name, final Class<?>... parameters)
      throws NoSuchMethodException {
    final Method method = type.getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
