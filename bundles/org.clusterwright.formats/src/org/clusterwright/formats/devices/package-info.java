/** What NetworkManager's keyfiles and Debian's interfaces file share: both describe a network device as a list of keys and values. */
package org.clusterwright.formats.devices;
