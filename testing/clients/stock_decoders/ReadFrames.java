import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

public final class ReadFrames {
  public static void main(String[] arguments) throws Exception {
    ByteBuffer input = ByteBuffer.wrap(System.in.readAllBytes());
    while (input.hasRemaining()) {
      UnsafeBuffer frame = new UnsafeBuffer(new byte[input.getInt(input.position())]);
      input.get(frame.byteArray());
      MessageDecoderFlyweight decoder = Dispatch.decoder(frame.getShort(8, LITTLE_ENDIAN));
      decoder.wrap(frame, 14, frame.getShort(6, LITTLE_ENDIAN), frame.getShort(12, LITTLE_ENDIAN));
      // Reads every field. Throws past the end of the frame, and on an unknown enum value.
      decoder.toString();
      decoder.getClass().getMethod("sbeSkip").invoke(decoder);
      System.out.println(decoder.limit());
    }
  }
}
