"""The part of a release's lifecycle that runs on a control plane: its Lease, stopping and starting it, and its backup."""
