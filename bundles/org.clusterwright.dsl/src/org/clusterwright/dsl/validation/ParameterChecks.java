package org.clusterwright.dsl.validation;

import java.util.List;

import org.clusterwright.model.catalog.AgentSection;
import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.Silences;
import org.clusterwright.model.cib.CibStatements;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Configure;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.netplan.NetplanText;
import org.clusterwright.model.repository.VendorRepository;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.stack.linux.OwnFiles;
import org.eclipse.emf.ecore.EAttribute;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Parameters against the catalogue of their block: known words, values of the right type. */
public class ParameterChecks extends DslChecks {
	private static final List<String> CIB_WORDS = List.of("location", "colocation", "order", "primitive", "clone");

	@Check
	public void sectionIsKnown(Section section) {
		if (section.getName() != null && !catalog(section).knows(section) && catalog(section).retired(Catalog.blockName(section), "*").isEmpty()) {
			report(Code.UNKNOWN_SECTION, section, DesignPackage.Literals.NAMED__NAME, section.getName());
		}
	}

	@Check
	public void fileIsKnown(Configure block) {
		if (block.getName() != null && !effective(block).stack().configurable().contains(block.getName())) {
			report(Code.UNKNOWN_SECTION, block, DesignPackage.Literals.NAMED__NAME, "configure " + block.getName());
		}
	}

	@Check
	public void stackHasACib(Cluster design) {
		if (effective(design).stack().configurable().isEmpty()) {
			CibStatements.all(design).forEach(statement -> report(Code.CONFIG_INVALID, statement, DesignPackage.Literals.CIB_STATEMENT__KIND, statement.getKind(),
					"it is a statement for Pacemaker; choose a stack that has Pacemaker, or use 'service'"));
		}
	}

	@Check
	public void stackHasRepositories(Repository repository) {
		if (repository.getName() != null && !VendorRepository.isSupported(catalog(repository))) {
			report(Code.REPOSITORY_UNSUPPORTED, repository, DesignPackage.Literals.NAMED__NAME, repository.getName(),
					effective(repository).stack().name().toString());
		}
	}

	@Check
	public void parameterIsKnown(Setting setting) {
		if (!(setting.eContainer() instanceof Block block) || !catalog(block).knows(block) || setting.getKey() == null) {
			return;
		}
		if (Silences.isSection(block) && Code.of(setting.getKey()).isPresent()) {
			return; // checked against the results of all other rules
		}
		SettingSpec spec = catalog(block).spec(block, setting.getKey()).orElse(null);
		if (spec == null) {
			if (catalog(block).retired(Catalog.blockName(block), setting.getKey()).isEmpty()) {
				String hint = Wording.didYouMean(setting.getKey().replace('_', '-'), catalog(block).specs(block).stream().map(SettingSpec::key).toList());
				if (block instanceof Cluster && CIB_WORDS.contains(setting.getKey()) && effective(block).stack().configurable().contains("cib")) {
					hint = "; constraints and resources of your own go in 'configure cib { ... }'";
				} else if (AgentSection.isSection(block)) {
					hint = "; write the agent's full name, as ocf:PROVIDER:TYPE or stonith:TYPE";
				} else if (block instanceof Cluster && setting.getKey().equals("ping") && catalog(block).spec("service", "ping").isPresent()) {
					hint = "; set it in each service or vm";
				} else if (block instanceof Cluster && setting.getKey().matches("alerts?|mail") && catalog(block).sections("").contains("alerts")) {
					hint = "; write 'alerts { mail ADDRESS }'";
				} else if (block instanceof Cluster && setting.getKey().matches("chrony|time-servers?")) {
					hint = "; list the time servers after 'ntp'";
				}
				report(Code.UNKNOWN_PARAMETER, setting, DesignPackage.Literals.SETTING__KEY, setting.getKey(), Wording.block(block), hint);
			}
			return;
		}
		if (!spec.list() && setting.getValues().size() > 1) {
			report(Code.ONE_VALUE_ONLY, setting, DesignPackage.Literals.SETTING__VALUES, setting.getKey());
		}
		for (int i = 0; i < setting.getValues().size(); i++) {
			if (isCutUrl(setting, i)) {
				reportAt(Code.URL_WITHOUT_QUOTES, setting, DesignPackage.Literals.SETTING__VALUES, i, Settings.text(setting.getValues().get(i)));
			} else if (setting.getValues().get(i) instanceof TextValue value && value.getText() != null) {
				try {
					spec.type().check(StandIns.asWritten(value.getText()));
				} catch (IllegalArgumentException e) {
					reportAt(Code.BAD_VALUE, setting, DesignPackage.Literals.SETTING__VALUES, i, Arg.of("parameter", setting.getKey()), e.getMessage());
				}
			}
		}
	}

	/** Whether a comment has begun in the middle of a URL. */
	static boolean isCutUrl(Setting setting, int value) {
		String text = Settings.text(setting.getValues().get(value));
		return text.endsWith(":") && text.matches("(https?|ftp|nfs|tftp|ldaps?|qemu(\\+[a-z]+)?):");
	}

	/** Placeholders are filled in by their text, on the node too: so only a secret may make one. */
	@Check
	public void noTextLooksLikeASecret(EObject element) {
		for (EAttribute attribute : element.eClass().getEAllAttributes()) {
			if (attribute.getEAttributeType().getInstanceClass() != String.class || !element.eIsSet(attribute)) {
				continue;
			}
			List<?> values = attribute.isMany() ? (List<?>) element.eGet(attribute) : List.of(element.eGet(attribute));
			for (Object value : values) {
				if (value instanceof String text && StandIns.asWritten(text).contains(Secrets.MARK) && !isRawWithPasswords(element, attribute) && !isCheckCommand(element, text)) {
					report(Code.SECRET_AS_TEXT, element, attribute);
					break;
				}
			}
		}
	}

	private static boolean isCheckCommand(EObject element, String text) {
		return element.eContainer() instanceof Setting setting && CheckCommand.KEY.equals(setting.getKey())
				&& !Secrets.PLACEHOLDER.matcher(text).replaceAll("").contains(Secrets.MARK);
	}

	/** A file with a secret is readable only by root, which /etc/hosts must not be. */
	private static boolean isRawWithPasswords(EObject element, EAttribute attribute) {
		if (element instanceof Raw raw && attribute == DesignPackage.Literals.RAW__TEXT && String.valueOf(raw.getPath()).startsWith(NetplanDevice.DIRECTORY)) {
			return NetplanText.hasSecretsOnlyAsPasswords(StandIns.asWritten(raw.getText()));
		}
		return element instanceof Raw raw && attribute == DesignPackage.Literals.RAW__TEXT && !"/etc/hosts".equals(raw.getPath()) && (OwnFiles.takesBareSecrets(raw) || Secrets.onlyAsPasswords(StandIns.asWritten(quoted(raw))));
	}

	/** Values in a keyfile have no quotes. */
	private static String quoted(Raw raw) {
		boolean keyfile = String.valueOf(raw.getPath()).startsWith("/etc/NetworkManager/");
		return keyfile ? raw.getText().replaceAll("(?m)=(" + Secrets.PLACEHOLDER + ")$", "=\"$1\"") : raw.getText();
	}

	@Check
	public void secretHasASafeName(SecretValue value) {
		if (value.getSecret() != null && !Secrets.NAME.matcher(value.getSecret()).matches()) {
			report(Code.SECRET_NAME, value, DesignPackage.Literals.SECRET_VALUE__SECRET, Arg.of("name", value.getSecret()));
		}
	}
}
