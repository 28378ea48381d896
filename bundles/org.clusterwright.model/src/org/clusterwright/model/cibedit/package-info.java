/** The way back: from a wanted CIB to the statements of a design. {@link CibRewrite} is the entry. */
package org.clusterwright.model.cibedit;
