import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import quickfix.ApplicationAdapter;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileLogFactory;
import quickfix.FileStoreFactory;
import quickfix.Message;
import quickfix.MessageSessionUtils;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.MsgType;

/** Connects QuickFIX/J to standard input and output. README.md describes the lines. */
public final class QuickFixJClient extends ApplicationAdapter {
  private final Set<SessionID> resetting = ConcurrentHashMap.newKeySet();  // onLogon removes the session

  void sign(Message logon, SessionID session, String apiKey, String secret) throws FieldNotFound, GeneralSecurityException {
    // A new day starts with a reset, even if failed attempts use up numbers.
    if (Session.lookupSession(session).getExpectedTargetNum() == 1 || (logon.isSetField(141) && logon.getBoolean(141))) {
      resetting.add(session);
    }
    Message.Header header = logon.getHeader();
    if (resetting.contains(session)) {
      logon.setBoolean(141, true);
      header.setInt(34, 1);  // the engine would do so only after the signature is made
      if (logon.isSetField(789)) {
        logon.setInt(789, 1);
      }
    }
    String payload = String.join("\001", "A", header.getString(49), header.getString(56), header.getString(34), header.getString(52));
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secret.getBytes(US_ASCII), "HmacSHA256"));
    String signature = Base64.getEncoder().encodeToString(mac.doFinal(payload.getBytes(US_ASCII)));
    logon.setInt(95, signature.length());
    logon.setString(96, signature);
    logon.setString(553, apiKey);
  }

  @Override
  public void toAdmin(Message message, SessionID session) {
    try {
      if (message.getHeader().getString(MsgType.FIELD).equals(MsgType.LOGON)) {
        sign(message, session, System.getenv("LOCKSTEP_API_KEY"), System.getenv("LOCKSTEP_API_SECRET"));
      }
    } catch (FieldNotFound | GeneralSecurityException error) {
      throw new IllegalStateException(error);
    }
    System.out.println("sent " + message);
  }

  @Override
  public void fromAdmin(Message message, SessionID session) {
    System.out.println("received " + message.toRawString());
  }

  @Override
  public void fromApp(Message message, SessionID session) {
    System.out.println("received " + message.toRawString());
  }

  @Override
  public void onLogon(SessionID session) {
    resetting.remove(session);
    System.out.println("logon " + session.getSenderCompID());
  }

  @Override
  public void onLogout(SessionID session) {
    System.out.println("logout " + session.getSenderCompID());
  }

  public static void main(String[] arguments) throws Exception {
    SessionSettings settings = new SessionSettings(arguments[0]);
    SocketInitiator initiator = new SocketInitiator(
        new QuickFixJClient(), new FileStoreFactory(settings), settings, new FileLogFactory(settings), new DefaultMessageFactory());
    initiator.start();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, US_ASCII));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      Session session = Session.lookupSession(MessageUtils.getSessionID(line));
      session.send(MessageSessionUtils.parse(session, line));
    }
    initiator.stop();
    System.exit(0);
  }
}
