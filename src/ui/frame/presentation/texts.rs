//! The texts of presentations.

use crate::catalogue::catalogue;
use crate::raft::Time;

catalogue! {
    pub(crate) PresentationTexts {
        presentation: "Presentation", "Presentación", "Apresentação";
        present: "Present", "Presentar", "Apresentar";
        full_screen: "Present full screen", "Presentar a pantalla completa", "Apresentar em tela cheia";
        prepare: "Prepare a presentation", "Preparar una presentación", "Preparar uma apresentação";
        hint:
            "An audience sees the cluster, one other view and your captions. Time stops at each stop; PageDown plays to the next.",
            "El público ve el clúster, otra vista y tus textos. El tiempo se detiene en cada parada; AvPág reproduce hasta la siguiente.",
            "O público vê o cluster, outra vista e as suas legendas. O tempo para em cada parada; PageDown reproduz até a próxima.";
        title: "Title", "Título", "Título";
        beside: "Beside the cluster", "Junto al clúster", "Ao lado do cluster";
        nothing: "Nothing", "Nada", "Nada";
        stops: "Stops", "Paradas", "Paradas";
        no_stops: "Go to a moment that you want to explain, and add a stop.",
            "Ve a un momento que quieras explicar y añade una parada.",
            "Vá a um momento que você queira explicar e adicione uma parada.";
        add(at: Time): "Add a stop at {0}", "Añadir una parada en {0}", "Adicionar uma parada em {0}";
        go(number: usize, at: Time): "Go to stop {0}, {1}", "Ir a la parada {0}, {1}", "Ir para a parada {0}, {1}";
        caption(number: usize): "Caption of stop {0}", "Texto de la parada {0}", "Legenda da parada {0}";
        caption_hint: "What the audience reads", "Lo que lee el público", "O que o público lê";
        earlier(number: usize): "Move stop {0} up", "Subir la parada {0}", "Subir a parada {0}";
        delete(number: usize): "Delete stop {0}", "Borrar la parada {0}", "Apagar a parada {0}";
        put_back: "Put the stop back", "Recuperar la parada", "Recuperar a parada";
        link(number: usize): "Copy a link that opens at stop {0}",
            "Copiar un enlace que abre en la parada {0}", "Copiar um link que abre na parada {0}";
        last: "Last stop", "Última parada", "Última parada";
        next: "Next stop", "Parada siguiente", "Próxima parada";
        close: "Close", "Cerrar", "Fechar";
        leave: "Back to the lab (Esc)", "Volver al laboratorio (Esc)", "Voltar ao laboratório (Esc)";
    }
}
