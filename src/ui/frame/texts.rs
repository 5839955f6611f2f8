//! The texts of the header, the regions and the notices.

use crate::catalogue::catalogue;
use crate::raft::Time;

catalogue! {
    pub(crate) ShellTexts {
        help: "Help", "Ayuda", "Ajuda";
        inspector: "Inspector", "Inspector", "Inspetor";
        figure: "Figure 2", "Figura 2", "Figura 2";
        metrics: "Metrics", "Métricas", "Métricas";
        network: "Network", "Red", "Rede";
        new_run: "New run…", "Nueva ejecución…", "Nova execução…";
        details: "Details", "Detalles", "Detalhes";
        close_details: "Close the details", "Cerrar los detalles", "Fechar os detalhes";
        details_width: "Width of the details", "Ancho de los detalles", "Largura dos detalhes";
        key: "In the picture now", "En la imagen ahora", "Na imagem agora";
        hide_key: "Hide this; the help brings it back", "Ocultar; la ayuda lo recupera", "Ocultar; a ajuda o traz de volta";
        why: "Why?", "¿Por qué?", "Por quê?";
        narration: "Go to this moment", "Ir a este momento", "Ir para este momento";
        show_messages: "Show every message", "Ver cada mensaje", "Ver cada mensagem";
        show_cluster: "Show the cluster", "Ver el clúster", "Ver o cluster";
        spacetime: "Space-time", "Espacio-tiempo", "Espaço-tempo";
        history: "History", "Historial", "Histórico";
        skip: "Skip to the cluster", "Ir al clúster", "Ir para o cluster";
        safety: "Safety", "Seguridad", "Segurança";
        safe: "safe", "seguro", "seguro";
        reads_correct: ", reads correct", ", lecturas correctas", ", leituras corretas";
        checked: "Checked after every event", "Se comprueba tras cada evento", "Verificado após cada evento";
        violated(property: &str, at: Time): "{0} violated at {1}", "Se viola a los {1}: {0}", "Viola-se aos {1}: {0}";
        linearizable: "linearizable", "linealizable", "linearizável";
        not_linearizable(at: Time): "not linearizable since {0}",
            "no linealizable desde {0}", "não linearizável desde {0}";
        undecided(key: &str, at: Time):
            "linearizable or not: undecided since {1}, too much was done to {0} at once",
            "linealizable o no: sin decidir desde {1}, demasiado a la vez sobre {0}",
            "linearizável ou não: por decidir desde {1}, demasiado ao mesmo tempo sobre {0}";
        one_more_violation: "and one more violation since",
            "y otra violación desde entonces", "e mais uma violação desde então";
        many_more_violations(count: usize): "and {0} more violations since",
            "y otras {0} violaciones desde entonces", "e mais {0} violações desde então";
        broken: "Broken on purpose", "Roto a propósito", "Quebrado de propósito";
        mend:
            "Mend: a new run by the right rules",
            "Reparar: nueva ejecución con las reglas correctas",
            "Consertar: nova execução com as regras certas";
        theme: "Theme", "Tema", "Tema";
        theme_system: "System", "Sistema", "Sistema";
        theme_light: "Light", "Claro", "Claro";
        theme_dark: "Dark", "Oscuro", "Escuro";
        language: "Language", "Idioma", "Idioma";
        failed: "That did not work:", "Eso no funcionó:", "Isso não funcionou:";
        stopped:
            "Flotilla has stopped: an error in the program. The run cannot go on.",
            "Flotilla se ha detenido: un error en el programa. La ejecución no puede continuar.",
            "Flotilla parou: um erro no programa. A execução não pode continuar.";
        start_new_run: "Start a new run", "Empezar una ejecución nueva", "Começar uma nova execução";
        dismiss: "Dismiss", "Cerrar", "Dispensar";
    }
}

impl ShellTexts {
    pub(crate) fn more_violations(self, count: usize) -> String {
        match count {
            1 => self.one_more_violation().to_owned(),
            _ => self.many_more_violations(count),
        }
    }
}
