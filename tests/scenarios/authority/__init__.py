"""What the code that the gate cannot stop, such as a thread, is told about its authority."""
