/** What runs where, and the dialog that predicts and runs an operator's action. */
package org.clusterwright.remote.ui.resources;
