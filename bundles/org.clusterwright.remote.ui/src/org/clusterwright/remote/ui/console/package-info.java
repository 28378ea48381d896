/** Opens a guest's serial console or screen from the desktop. */
package org.clusterwright.remote.ui.console;
