#include "apps/node/program.hpp"

int main(int argc, char** argv) {
  return jindou::app::run_program(argc, argv);
}
