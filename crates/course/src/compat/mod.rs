//! Keeps the paths and names of earlier releases working. The project itself does not use them.

mod worksheet;
