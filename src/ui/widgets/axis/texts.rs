//! The texts of the buttons above a view with a time axis.

use crate::catalogue::catalogue;

catalogue! {
    pub(crate) AxisTexts {
        tools: "What is in view", "Qué se ve", "O que se vê";
        zoom_in: "Zoom in", "Acercar", "Aproximar";
        zoom_out: "Zoom out", "Alejar", "Afastar";
        earlier: "Earlier", "Antes", "Antes";
        later: "Later", "Después", "Depois";
        whole: "All", "Todo", "Tudo";
    }
}
