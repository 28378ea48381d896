package org.clusterwright.ui.tests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import org.clusterwright.ui.design.LastWritten;
import org.eclipse.core.resources.IFile;
import org.eclipse.core.resources.IProject;
import org.eclipse.core.resources.ResourcesPlugin;
import org.eclipse.core.runtime.CoreException;
import org.junit.jupiter.api.Test;

class LastWrittenTest {
	@Test
	void aProjectMayBeDeletedWhileItIsRead() throws CoreException {
		for (int round = 0; round < 5; round++) {
			IProject project = ResourcesPlugin.getWorkspace().getRoot().getProject("last-written-" + round);
			project.create(null);
			project.open(null);
			IFile design = project.getFile("a.cluster");
			LastWritten.remember(design, Path.of("out"), Optional.empty());
			assertTrue(LastWritten.latest(design).isPresent());
			AtomicBoolean deleted = new AtomicBoolean();
			CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
				while (!deleted.get()) {
					LastWritten.latest(design);
				}
			});
			try {
				project.delete(true, true, null);
			} finally {
				deleted.set(true);
			}
			reader.join();
			assertEquals(Optional.empty(), LastWritten.latest(design));
		}
	}
}
