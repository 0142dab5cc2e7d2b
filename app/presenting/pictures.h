// The two pictures of a desk: the ring, and the logs below it.
#pragma once

#include "app/presenting/for_desk/logs.h"
#include "app/presenting/for_desk/ring.h"
