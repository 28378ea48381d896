/** Places among the lines of a generated file, in terms that do not depend on its syntax. */
package org.clusterwright.model.lines;
