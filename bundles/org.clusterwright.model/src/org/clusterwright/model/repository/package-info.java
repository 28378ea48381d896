/** The package repositories that a design names, and their signing keys. */
package org.clusterwright.model.repository;
