/**
 * The machine at which the user sits: the near end of every connection, and where files are written. Only this package
 * knows how POSIX systems and Windows differ; {@code LocalMachine} is the way in.
 */
package org.clusterwright.remote.local;
