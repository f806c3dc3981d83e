// This file is empty. CMake builds a precompiled header only as part of a
// target, and every target needs a source file.
