package lockstep.aeron;

import io.aeron.cluster.ConsensusModule;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * Reflective access to private members of Aeron's components. Callers look them up at
 * startup, so an Aeron version that lacks one stops the node then, not during an election.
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

  static Method method(final Class<?> type, final String name, final Class<?>... parameters)
      throws NoSuchMethodException {
    final Method method = type.getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
