/** The only reader of os-release. Import and apply share it. */
package org.clusterwright.formats.osrelease;
