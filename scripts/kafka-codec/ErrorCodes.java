import org.apache.kafka.common.protocol.Errors;

/** Prints the name and number of each error. The message definitions do not have them. */
public class ErrorCodes {
  public static void main(String[] args) {
    for (Errors error : Errors.values()) {
      if (error != Errors.NONE) System.out.println(error.name() + " " + error.code());
    }
  }
}
