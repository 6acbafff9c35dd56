"""The control plane: the combined state machines and the driver that performs their effects."""
