//! Checks that dependencies between modules point down, so that there is no cycle. Cargo does that between crates.
//! It also keeps the lab from depending on an extra.
//!
//! Every path that begins with `crate` or `super` counts, also in a re-export. Tests may use any module.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use proc_macro2::{Delimiter, TokenStream, TokenTree};
use serde_json::Value;

use crate::process::{command, crate_folders, output, root};

/// Each folder with all its modules, the lowest first. A module may use only those before it.
///
/// The folder's own `lib.rs` or `mod.rs` is above them all, so its re-exports cannot hide a cycle.
const LAYERS: &[(&str, &str)] = &[
    (
        "crates/simulator/src",
        "recent_vec clause sim check metrics scenario",
    ),
    (
        "crates/explain/src",
        "period wording export observed facts state narration answer explainer explained further_answers",
    ),
    (
        "crates/cli/src",
        "terminal values xml files event_files story rules why run record trace hunt grade logs measure",
    ),
    (
        "crates/app/src",
        "by_address keys stepper host storage settings in_effect race session diagram chapter screen slide_choice route note job effect unsaved context details file_name files sources editor memory drafts members what_if slides talk your_raft rules exam grading learn be_the_server composer app",
    ),
    (
        "crates/app/src/session",
        "selection recorded names act view controls counters logs clients cluster playback inspector metrics actions decision lesson_card headline timers why viewpoint open_run stage handle",
    ),
    (
        "src/ui",
        "texts widgets views chapter browser workbench places shell",
    ),
    (
        "src/ui/views",
        "proof_map chart logs operations history stage state network figure2 inspector decision cluster events story metrics spacetime branches",
    ),
    (
        "src/ui/workbench",
        "context tooltip pictures recorded safety settings seeds editor exports stage playback actions headline invitation phone why clients logs story deck details twins",
    ),
    ("src/ui/places", "learn exam your_raft teach rules what_if"),
    (
        "src/ui/shell",
        "keys outside_press double_click preferences help file_drop notes notice menu header unsaved sheets shortcuts",
    ),
];

/// The names in a path, without the first `crate`.
type Names = Vec<String>;

#[test]
fn dependencies_point_down() {
    let faults = LAYERS
        .iter()
        .flat_map(|(folder, order)| faults(folder, order));
    let faults = Vec::from_iter(faults).join("\n");
    assert!(faults.is_empty(), "\n{faults}");
}

/// Tests may use an extra, so dev-dependencies do not count.
#[test]
fn only_front_ends_depend_on_extras() {
    let arguments = ["metadata", "--format-version=1", "--no-deps"];
    let metadata = output(command("cargo").args(arguments)).expect("Cargo runs");
    let metadata: Value = serde_json::from_str(&metadata).expect("it is JSON");
    let list = |value: &Value| value.as_array().expect("it is a list").clone();
    let is_in = |folder: &str, path: &Value| {
        path.as_str()
            .is_some_and(|path| Path::new(path).starts_with(root().join(folder)))
    };

    let mut users = BTreeSet::new();
    for package in list(&metadata["packages"]) {
        let uses_extra = list(&package["dependencies"])
            .iter()
            .any(|used| used["kind"] != "dev" && is_in("extras", &used["path"]));
        if uses_extra && is_in("crates", &package["manifest_path"]) {
            users.insert(package["name"].as_str().expect("it is a text").to_owned());
        }
    }

    assert_eq!(
        Vec::from_iter(users),
        ["flotilla-app", "flotilla-cli"],
        "only these crates may depend on an extra"
    );
}

/// `test = false` spares Cargo a test program for each of these crates, but it would skip their unit tests in silence.
#[test]
fn crates_with_unit_tests_run_them() {
    for folder in crate_folders().expect("the folders exist") {
        let manifest = fs::read_to_string(folder.join("Cargo.toml")).expect("it is a text");
        if !manifest.lines().any(|line| line == "test = false") {
            continue;
        }

        for path in sources(&folder.join("src")) {
            let text = fs::read_to_string(&path).expect("it is a text");
            assert!(
                !["#[test]", "cfg(test)", "mod tests"]
                    .iter()
                    .any(|mark| text.contains(mark)),
                "{path:?} has a unit test that would not run: remove `test = false` from its Cargo.toml"
            );
        }
    }
}

fn faults(folder: &str, order: &str) -> Vec<String> {
    let order = Vec::from_iter(order.split_whitespace());
    let rank = |name: &str| order.iter().position(|known| *known == name);
    let repository = root();
    let base = module_of(Path::new(folder));
    let mut faults = Vec::new();
    for path in sources(&repository.join(folder)) {
        let file = path.strip_prefix(&repository).expect("it is inside");
        let module = module_of(file);
        let Some(user) = module.get(base.len()) else {
            continue;
        };
        let file = file.display();
        let Some(own_rank) = rank(user) else {
            faults.push(format!("{file}: add `{user}` to LAYERS"));
            continue;
        };
        let text = fs::read_to_string(&path).expect("it is a text");
        for used in paths(text.parse().expect("it is Rust"), &module) {
            let Some(inside) = used.strip_prefix(&base[..]) else {
                continue;
            };
            let name = inside.first().map_or("self", String::as_str);
            match rank(name) {
                Some(rank) if rank <= own_rank => {}
                Some(_) => {
                    faults.push(format!("{file}: `{user}` uses `{name}`, which is above it"))
                }
                None => faults.push(format!(
                    "{file}: `{user}` uses `{name}` of {folder} itself; take it from a lower module"
                )),
            }
        }
    }
    faults.dedup();
    faults
}

/// The Rust files at or below `path`, without tests.
fn sources(path: &Path) -> Vec<PathBuf> {
    if path.file_stem().is_some_and(|stem| stem == "tests") {
        Vec::new()
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        vec![path.to_owned()]
    } else if path.is_file() {
        Vec::new()
    } else {
        let entries = path.read_dir().expect("the folder exists");
        let paths = entries.map(|entry| entry.expect("it can be read").path());
        paths.flat_map(|path| sources(&path)).collect()
    }
}

fn module_of(file: &Path) -> Names {
    let path = file.with_extension("");
    let names = path.iter().map(|name| name.to_string_lossy().into_owned());
    let names = names.skip_while(|name| name != "src").skip(1);
    names
        .filter(|name| !["lib", "main", "mod"].contains(&name.as_str()))
        .collect()
}

/// The paths in the code of `module` that begin with `crate` or `super`.
fn paths(code: TokenStream, module: &[String]) -> Vec<Names> {
    let tokens = Vec::from_iter(code);
    let mut rest = &tokens[..];
    let mut found = Vec::new();
    loop {
        match rest {
            [] => return found,
            [TokenTree::Group(attribute), ..]
                if attribute.stream().to_string().replace(' ', "") == "cfg(test)" =>
            {
                let end = rest.iter().position(ends_item);
                rest = &rest[end.unwrap_or(rest.len() - 1)..];
            }
            [TokenTree::Ident(word), name, TokenTree::Group(body), ..] if word == "mod" => {
                found.extend(paths(
                    body.stream(),
                    &[module, &[name.to_string()]].concat(),
                ));
                rest = &rest[2..];
            }
            // `pub(in crate::a)` uses nothing.
            [TokenTree::Ident(word), TokenTree::Group(_), ..] if word == "pub" => rest = &rest[1..],
            [TokenTree::Ident(word), colon, ..]
                if (word == "crate" || word == "super") && is(colon, ':') =>
            {
                found.extend(follow(&mut rest, module.to_vec()));
                continue;
            }
            [TokenTree::Group(group), ..] => found.extend(paths(group.stream(), module)),
            _ => {}
        }
        rest = &rest[1..];
    }
}

/// Takes one path or tree of paths, such as `super::{a, b::c}`, from `rest`, and follows it from the module `at`.
fn follow(rest: &mut &[TokenTree], mut at: Names) -> Vec<Names> {
    while let Some(token) = rest.split_off_first() {
        match token {
            TokenTree::Ident(name) if name == "crate" => at.clear(),
            TokenTree::Ident(name) if name == "super" => at.truncate(at.len() - 1),
            TokenTree::Group(group) => {
                let tokens = Vec::from_iter(group.stream());
                let branches = tokens.split(|token| is(token, ','));
                let branches = branches.filter(|branch| !branch.is_empty());
                return branches
                    .flat_map(|mut branch| follow(&mut branch, at.clone()))
                    .collect();
            }
            name => at.push(name.to_string()),
        }
        match *rest {
            [one, two, after @ ..] if is(one, ':') && is(two, ':') => *rest = after,
            _ => break,
        }
    }
    vec![at]
}

fn is(token: &TokenTree, mark: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == mark)
}

fn ends_item(token: &TokenTree) -> bool {
    is(token, ';')
        || matches!(token, TokenTree::Group(group) if group.delimiter() == Delimiter::Brace)
}

#[test]
fn finds_every_form_of_path() {
    let code = r#"
        use crate::{a, b::{c, d as e},};
        pub use super::super::f::*;
        // crate::comment
        pub(in crate::ui) fn g() { html! { <crate::ui::H text="crate::string" /> } }
        #[cfg(test)]
        mod tests { use crate::test; }
        mod inner { use super::i; }
    "#;
    let module = module_of(Path::new("src/ui/shell/menu/mod.rs"));
    let found = paths(code.parse().expect("it is Rust"), &module);
    let found = Vec::from_iter(found.iter().map(|names| names.join("::")));
    assert_eq!(
        found,
        [
            "a",
            "b::c",
            "b::d",
            "ui::f::*",
            "ui::H",
            "ui::shell::menu::i"
        ]
    );
}
