package org.clusterwright.core.diagram;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.diagram.Shape.Kind;
import org.eclipse.emf.ecore.EObject;

/** One thing of a node's storage, with the things that are stored on it. Parts are compared by identity. */
final class StoragePart {
	/** Equal for the parts that show one thing, on several nodes or on several disks. */
	record Key(Kind kind, Optional<EObject> element, String name) {
	}

	private final Labeled box;
	private final String name;
	private final boolean isShared;
	private final List<StoragePart> members = new ArrayList<>();
	private final List<StoragePart> users = new ArrayList<>();

	/** @param name the full path of a device, otherwise its name */
	StoragePart(Labeled box, String name, boolean isShared) {
		this.box = box;
		this.name = name;
		this.isShared = isShared;
	}

	Labeled box() {
		return box;
	}

	Kind kind() {
		return box.kind();
	}

	String name() {
		return name;
	}

	Key key() {
		// Each node may describe a shared disk in a statement of its own.
		return new Key(kind(), box.element().filter(_ -> !isShared), name);
	}

	/** Whether it is a disk that several nodes reach. */
	boolean isShared() {
		return isShared;
	}

	/** The disks of an array. */
	List<StoragePart> members() {
		return members;
	}

	List<StoragePart> users() {
		return users;
	}

	/** Returns the user. */
	StoragePart add(StoragePart user) {
		users.add(user);
		return user;
	}

	/** Whether something of this kind is stored on it, directly or not. */
	boolean holds(Kind wanted) {
		return users.stream().anyMatch(user -> user.kind() == wanted || user.holds(wanted));
	}

	boolean isBackingDisk() {
		return !isShared && users.size() == 1 && users.getFirst().kind() == Kind.DRBD;
	}
}
