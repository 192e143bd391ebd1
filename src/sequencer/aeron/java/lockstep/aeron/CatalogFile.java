package lockstep.aeron;

import io.aeron.archive.Archive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import org.agrona.BitUtil;

/**
 * The archive's list of recordings. Aeron only marks a purged recording, and records nothing new once
 * the file has 2 GiB.
 *
 * <p>Threads: the archive's conductor owns it.
 */
final class CatalogFile extends CompactedFile {
  static final String NAME = "archive.catalog";
  private static final int SLACK_BYTES = 32 << 10; // about 64 snapshots

  private final long firstCapacity;
  private final int alignment;
  private final Object catalog;
  private final Field mapped;
  private final Field capacity;
  private final Field end;
  private final Object index;
  private final Field idsAndOffsets;
  private final Field count;
  private final Method remap;
  private final Method buildIndex;

  CatalogFile(final Archive.Context context) throws ReflectiveOperationException {
    super(context.archiveDir().toPath().resolve(NAME), SLACK_BYTES, context.fileSyncLevel() > 0);
    firstCapacity = context.catalogCapacity();
    catalog = Internals.valueOf(context, "catalog");
    alignment = (int) Internals.valueOf(catalog, "alignment");
    mapped = Internals.field(catalog.getClass(), "catalogByteBuffer");
    capacity = Internals.mutable(catalog.getClass(), "capacity", long.class);
    end = Internals.mutable(catalog.getClass(), "nextRecordingDescriptorOffset", int.class);
    index = Internals.valueOf(catalog, "catalogIndex");
    idsAndOffsets = Internals.field(index.getClass(), "index");
    count = Internals.mutable(index.getClass(), "count", int.class);
    remap = Internals.method(catalog.getClass(), "growCatalog", long.class, int.class);
    buildIndex = Internals.method(catalog.getClass(), "buildIndex", boolean.class);
  }

  @Override
  protected long usedBytes() throws IllegalAccessException {
    return end.getInt(catalog);
  }

  @Override
  protected ByteBuffer liveBytes() throws IllegalAccessException {
    final ByteBuffer from = (ByteBuffer) mapped.get(catalog);
    final long[] entries = (long[]) idsAndOffsets.get(index);
    final ByteArrayOutputStream live = new ByteArrayOutputStream();
    copy(from, 0, CatalogHeaderDecoder.BLOCK_LENGTH, live);
    for (int i = 0; i < count.getInt(index); i++) {
      final int offset = (int) entries[2 * i + 1];
      final int bytes = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH + from.getInt(offset);
      copy(from, offset, BitUtil.align(bytes, alignment), live);
    }
    return ByteBuffer.wrap(live.toByteArray());
  }

  private static void copy(
      final ByteBuffer from, final int offset, final int length, final ByteArrayOutputStream to) {
    final byte[] bytes = new byte[length];
    from.get(offset, bytes);
    to.writeBytes(bytes);
  }

  @Override
  protected void reopen(final int bytes) throws ReflectiveOperationException {
    capacity.setLong(catalog, firstCapacity);
    end.setInt(catalog, bytes);
    remap.invoke(catalog, (long) Integer.MAX_VALUE, 0);
    count.setInt(index, 0);
    buildIndex.invoke(catalog, true);
  }
}
