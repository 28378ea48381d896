package org.clusterwright.core.bundle.export;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.BundleSigner;
import org.clusterwright.core.bundle.packing.SecretFiles;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Passwords;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;

/**
 * What to export, where to and how. {@code plan} is the one that was shown: nothing is generated again. {@code fileName} is the design's, without its folder.
 * {@code nodes} are names; where there are none, all nodes and the cluster as a whole are exported. {@code packages} is the folder of the user's RPM files.
 * {@code seal} is there where the bundles shall carry values of secrets, {@code signer} where they shall be signed. {@code time} of all files is in seconds since 1970; see {@link BundleTime}.
 */
public record BundleRequest(String fileName, ParsedDesign design, Plan plan, List<String> nodes, BundleFormat format, Path directory, Optional<Path> packages,
		Optional<SecretSeal> seal, Optional<BundleSigner> signer, long time, Optional<SiteFolder> site) {
	public BundleRequest {
		Objects.requireNonNull(fileName);
		Objects.requireNonNull(design);
		Objects.requireNonNull(plan);
		Objects.requireNonNull(format);
		Objects.requireNonNull(directory);
		Objects.requireNonNull(packages);
		Objects.requireNonNull(seal);
		Objects.requireNonNull(signer);
		nodes = List.copyOf(nodes);
	}

	/** Without a signature. */
	public BundleRequest(String fileName, ParsedDesign design, Plan plan, List<String> nodes, BundleFormat format, Path directory, Optional<Path> packages, Optional<SecretSeal> seal, long time) {
		this(fileName, design, plan, nodes, format, directory, packages, seal, Optional.empty(), time, Optional.empty());
	}

	/** What says that a password stands in the design itself. */
	Stream<Finding> literalPasswords() {
		return Stream.concat(design.findings().stream(), design.silenced().stream()).filter(f -> f.code() == Code.LITERAL_PASSWORD || f.code() == Code.DRBD_SECRET_LITERAL);
	}

	/** Whether the design has a password in clear, and with it the files. */
	boolean holdsPasswords() {
		return literalPasswords().findAny().isPresent() || plan.trees().stream().flatMap(t -> t.files().stream()).filter(NativeFile.Whole.class::isInstance).anyMatch(f -> Passwords.literalIn(f.content(), f.syntax()) || SecretFiles.mayBeSecret(f));
	}

	public BundleRequest signedBy(BundleSigner other) {
		return new BundleRequest(fileName, design, plan, nodes, format, directory, packages, seal, Optional.of(other),
				time, site);
	}

	/** Adds that folder, if the design's stack has a next.sh. */
	public BundleRequest with(Optional<SiteFolder> folder) {
		return new BundleRequest(fileName, design, plan, nodes, format, directory, packages, seal, signer, time,
				folder.filter(_ -> design.root().map(Stacks::effective).filter(NextScript::isFor).isPresent()));
	}
}
