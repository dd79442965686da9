image: ""
greeting: ""
