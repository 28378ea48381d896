package org.clusterwright.dsl.validation.pacemaker;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.repository.ArmoredKeys;
import org.clusterwright.model.repository.VendorRepository;
import org.eclipse.xtext.validation.Check;

/** The repositories of vendors. */
@ForStack(family = StackFamily.PACEMAKER)
public class RepositoryChecks extends DslChecks {
	private static final Pattern FILE = Pattern.compile("/etc/.*/clusterwright-([^/]+)\\.(sources|repo|asc)");

	@Check
	public void repositoryIsUsable(Repository repository) {
		String name = repository.getName();
		if (name == null || !VendorRepository.isSupported(catalog(repository))) {
			return;
		}
		if (!name.isBlank() && Names.isSafe(repository, name) && !VendorRepository.NAME.accepts(name)) {
			report(Code.REPOSITORY_INVALID, repository, Literals.NAMED__NAME, name,
					"give it " + VendorRepository.NAME.describe());
		}
		require(repository, "url", VendorRepository::checkUrl, "add it, in quotes");
		require(repository, "key", ArmoredKeys::normalize,
				"signatures are always checked, so paste the vendor's public key between triple quotes");
		boolean isFlat = Settings.text(repository, "suite").map(suite -> suite.value().endsWith("/")).orElse(true);
		if (isFlat && catalog(repository).spec(repository, "components").isPresent()) {
			Settings.text(repository, "components").ifPresent(components -> invalid(repository, components,
					"a flat repository has no components; remove them, or set a 'suite' that does not end in a slash"));
		}
	}

	/** An address that is not valid is not repeated, because it may hold a password. */
	@Check
	public void rootRunsItsPackages(Repository repository) {
		if (repository.getName() == null || !VendorRepository.isSupported(catalog(repository))) {
			return;
		}
		String address = Settings.parsed(repository, "url", VendorRepository::checkUrl).map(Effective::value)
				.orElse("a repository without a valid address");
		String trust = VendorRepository.signers(repository)
				.map(signers -> ", so the owner of " + signers + " can run anything as root")
				.orElse(", which has no key");
		report(Code.RUN_BY_ROOT, repository, Literals.NAMED__NAME, "any package from " + address + trust);
	}

	@Check
	public void packageHasOneRepository(Cluster design) {
		Map<String, Repository> sources = new HashMap<>();
		for (Repository repository : Statements.all(design, Repository.class)) {
			for (Effective<String> name : Settings.list(repository, "packages")) {
				Repository first = sources.putIfAbsent(name.value(), repository);
				if (first != null && first != repository) {
					invalid(repository, name,
							name.value() + " already comes from '" + first.getName() + "'; list it only once");
				}
			}
		}
	}

	/** Raw text could turn the check of signatures off, and neither the runbook nor the plan's search would have it. */
	@Check
	public void filesAreNotReplaced(Raw raw) {
		Matcher file = FILE.matcher(String.valueOf(raw.getPath()));
		if (file.matches() && Statements.all(effective(raw).design(), Repository.class).stream()
				.anyMatch(repository -> file.group(1).equals(repository.getName()))) {
			report(Code.REPOSITORY_INVALID, raw, Literals.RAW__PATH, file.group(1),
					"raw text cannot replace its files; set its parameters instead");
		}
	}

	private void require(Repository repository, String parameter, Consumer<String> check, String advice) {
		Optional<Effective<String>> value = Settings.text(repository, parameter);
		if (value.isEmpty()) {
			report(Code.REPOSITORY_INCOMPLETE, repository, Literals.NAMED__NAME, repository.getName(), parameter,
					advice);
			return;
		}
		if (value.get().value().matches("https?:")) {
			return; // reported as url-without-quotes
		}
		try {
			check.accept(value.get().value());
		} catch (IllegalArgumentException e) {
			invalid(repository, value.get(), e.getMessage());
		}
	}

	private void invalid(Repository repository, Effective<String> value, String reason) {
		reportOrigin(Code.REPOSITORY_INVALID, value.origin(), String.valueOf(repository.getName()), reason);
	}
}
