//! GitHub's workflows test and publish with the same Rust.

#[test]
fn workflows_use_the_rust_version_of_the_workspace() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../.github/workflows");
    let toolchain = concat!(
        "\n  RUSTUP_TOOLCHAIN: ",
        env!("CARGO_PKG_RUST_VERSION"),
        ".1\n"
    );
    for file in std::fs::read_dir(folder).expect("the folder exists") {
        let path = file.expect("it can be listed").path();
        if path.ends_with("newest-rust.yml") {
            continue;
        }

        let workflow = std::fs::read_to_string(&path).expect("it is a text");
        assert!(workflow.contains(toolchain), "{path:?} lacks {toolchain}");
        assert_eq!(workflow.matches("RUSTUP_TOOLCHAIN:").count(), 1, "{path:?}");
    }
}

/// Without a list, trunk watches the build's own folders, and can crash.
#[test]
fn trunk_watches_only_folders_with_sources() {
    let trunk = include_str!("../../Trunk.toml");
    let list = trunk.lines().find_map(|line| line.strip_prefix("watch = "));
    let folders: Vec<&str> = serde_json::from_str(list.unwrap()).unwrap();

    for source in ["course", "crates", "extras", "src", "styles"] {
        assert!(folders.contains(&source), "{source}");
    }
    for folder in folders {
        assert!(![".", "dist", "target"].contains(&folder), "{folder}");
        assert!(crate::process::root().join(folder).is_dir(), "{folder}");
    }
}

#[test]
fn ci_runs_all_tests() {
    let script = include_str!("../../.ci/run");
    assert!(script.contains("\nexec cargo xtask test --all \"$@\""));

    // Windows and macOS call Cargo directly.
    let workflow = include_str!("../../.github/workflows/test.yml");
    assert!(workflow.contains("- run: .ci/run "));
    assert!(workflow.contains("--no-fail-fast\n        env:\n          FLOTILLA_ALL_TESTS: 1\n"));
}

#[test]
fn every_stage_has_a_job() {
    let workflow = include_str!("../../.github/workflows/test.yml");
    for stage in crate::stages::Stage::select(&[], None) {
        let option = format!("--only {} ", stage.name());
        assert!(workflow.contains(&option), "test.yml lacks {option}");
    }
}
