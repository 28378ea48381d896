Could not connect to the CIB: Transport endpoint is not connected
Init failed, could not perform requested operations
