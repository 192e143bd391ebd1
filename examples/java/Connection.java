import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import lockstep.sbe.v2.*;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A blocking connection to the binary port: framing and logon. */
final class Connection implements AutoCloseable {
  private static final int FRAME_HEADER = 6;
  private static final int BODY = FRAME_HEADER + MessageHeaderEncoder.ENCODED_LENGTH;

  private final Socket socket;
  private final DataInputStream input;
  private final UnsafeBuffer outbound = new UnsafeBuffer(new byte[512]);
  private final UnsafeBuffer inbound = new UnsafeBuffer(new byte[16_384]);
  private final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(inbound, FRAME_HEADER);

  Connection(String host, int port) throws IOException {
    socket = new Socket(host, port);
    socket.setTcpNoDelay(true);
    input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  void logOn(String apiKey, String apiSecret) throws IOException, GeneralSecurityException {
    receive();
    byte[] challenge = new byte[ChallengeDecoder.challengeLength()];
    decode(new ChallengeDecoder()).getChallenge(challenge, 0, challenge.length);
    Mac hmac = Mac.getInstance("HmacSHA256");
    hmac.init(new SecretKeySpec(apiSecret.getBytes(US_ASCII), "HmacSHA256"));
    hmac.update(challenge);
    long nowNs = System.currentTimeMillis() * 1_000_000;
    byte[] mac = hmac.doFinal(ByteBuffer.allocate(8).order(LITTLE_ENDIAN).putLong(nowNs).array());
    send(begin(new LogonEncoder()).timestampNs(nowNs).putMac(mac, 0, mac.length).apiKey(apiKey).putSignature(new byte[0], 0, 0));
    if (receive() != LogonAckDecoder.TEMPLATE_ID || header.version() < LogonAckDecoder.SCHEMA_VERSION) {
      throw new IOException("the server does not speak this schema version");
    }
  }

  /** Starts a message whose fields are all 0. The caller writes every string, in the schema's order. */
  <T extends MessageEncoderFlyweight> T begin(T encoder) {
    outbound.setMemory(0, outbound.capacity(), (byte) 0);
    new MessageHeaderEncoder().wrap(outbound, FRAME_HEADER).blockLength(encoder.sbeBlockLength())
        .templateId(encoder.sbeTemplateId()).schemaId(encoder.sbeSchemaId()).version(encoder.sbeSchemaVersion());
    encoder.wrap(outbound, BODY);
    return encoder;
  }

  void send(MessageEncoderFlyweight encoder) throws IOException {
    int length = BODY + encoder.encodedLength();
    outbound.putInt(0, length, BIG_ENDIAN);
    outbound.putShort(4, (short) 0xEB50, BIG_ENDIAN);
    socket.getOutputStream().write(outbound.byteArray(), 0, length);
  }

  /** Reads the next message, and returns its template id. */
  int receive() throws IOException {
    input.readFully(inbound.byteArray(), 4, input.readInt() - 4);
    return switch (header.templateId()) {
      case SessionRejectDecoder.TEMPLATE_ID -> throw new IOException(decode(new SessionRejectDecoder()).toString());
      case RedirectDecoder.TEMPLATE_ID -> throw new IOException(decode(new RedirectDecoder()).toString());
      default -> header.templateId();
    };
  }

  /** Points the decoder at the last message received. */
  <T extends MessageDecoderFlyweight> T decode(T decoder) {
    decoder.wrap(inbound, BODY, header.blockLength(), header.version());
    return decoder;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
