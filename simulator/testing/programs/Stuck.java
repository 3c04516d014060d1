// Two threads take two monitors in opposite orders, and a third waits behind them.
public class Stuck {
  static final Object journal = new Object(), peers = new Object();
  static int steps;

  static void nap() { java.util.concurrent.locks.LockSupport.parkNanos(300_000_000); }
  static void append() { synchronized (journal) { nap(); synchronized (peers) { steps++; } } }
  static void greet() { synchronized (peers) { nap(); synchronized (journal) { steps++; } } }
  static void inspect() { nap(); synchronized (journal) { steps++; } }

  public static void main(String[] words) {
    new Thread(Stuck::append).start();
    new Thread(Stuck::greet).start();
    inspect();
  }
}
