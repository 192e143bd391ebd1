package lockstep.aeron;

/** Functions that C++ provides to Java; aeron_natives.cc implements them. */
final class Natives {
  private Natives() {}

  /**
   * I/O thread: sleeps until a socket is readable or another thread wakes it. May run the
   * sequencer's whole loop instead: see aeron_threads.h.
   */
  static native void waitForIo();

  /** I/O thread: the driver reads from this socket. A socket may be reported again. */
  static native void watchSocket(int descriptor, int port);

  /**
   * I/O thread: the local ports of up to four readable sockets, 16 bits each. -1: there are more,
   * or they are unknown.
   */
  static native long readablePorts();

  /** Sets UDP_SEGMENT on the socket; 0 turns it off. False: the kernel has refused. */
  static native boolean setSegmentBytes(int descriptor, int bytes);

  /** Service thread: sleeps until an entry or a query arrives, or another thread wakes it. */
  static native void waitForCommits();

  /** Service thread: called once when the thread starts. */
  static native void onServiceThread();

  /** I/O thread (media driver and archive): called once when the thread starts. */
  static native void onIoThread();

  /** Called once by each of the ArchiveThreads when it starts. */
  static native void onArchiveThread();

  /** Any thread: signals that the driver or the archive has work. */
  static native void wakeIo();

  /** Any thread: signals that the consensus module may have work. */
  static native void wakeConsensus();

  /** At startup: blocks until this node is admitted, or is known never to be (see Node). */
  static native int awaitAdmission();

  /** Service thread: loads the snapshot from which replay starts. False: the load failed. */
  static native boolean loadSnapshot(long position);

  /** At startup: whether a valid snapshot file exists for this position. */
  static native boolean hasSnapshot(long position);

  /**
   * Service thread: applies one committed entry. Its memory is off-heap and valid only during the
   * call.
   */
  static native void onEntry(long address, int length, long position, long timestampNs);

  /** Service thread: a term begins in the log. */
  static native void onTerm(long term, long position, int leader);

  /** Service thread: the log says that this node's session was closed. */
  static native void onIngressClosed(long position);

  /** Service thread, between entries: serves queries and returns their number. */
  static native int backgroundWork();

  /** Service thread: starts a snapshot of the state at this position. False: none was started. */
  static native boolean takeSnapshot(long position);

  /** Any thread: reports an error. A fatal error terminates the process. */
  static native void report(String text, boolean isFatal);
}
